//! Tokens of service accounts in the volumes of pods.
//!
//! Equal pods share what their volumes hold, and few processes ever read their token. So its file holds a marker until
//! the first command runs in the pod; from then on it holds the pod's own token, renewed in time.
//!
//! Known deviations:
//! - The kubelet signs the tokens itself, instead of asking for them.

use std::sync::Arc;

use api::object::Key;
use base::{BTreeMap, Duration, Instant, Rng, Str};
use pki::token::{Claims, ISSUER, about};
use shell::files::Kind;

use super::container::Sandbox;

/// What tokens say of the node, and of the accounts that its pods have.
#[derive(Clone, Debug, Default)]
pub struct Issuer {
    /// The node's name and uid.
    pub node: (Str, Str),
    /// The uid of each account.
    pub accounts: BTreeMap<Key, Str>,
}

/// The tokens that a pod has been given.
#[derive(Clone, Debug)]
pub struct ProjectedTokens {
    /// When they are renewed.
    pub renewed: Instant,
    /// Where each lies: its volume, its path and its marker.
    files: Vec<(usize, Str, Str)>,
}

const MARK: &str = "\u{0}token ";

/// What stands for a token of an account until somebody could read it.
pub fn marker(account: &Key, audience: &str, seconds: i64) -> Str {
    let audience = if audience.is_empty() { ISSUER } else { audience };
    format!("{MARK}{} {} {seconds} {audience}", account.namespace, account.name).into()
}

impl ProjectedTokens {
    /// Puts the tokens that a volume held into its new contents.
    pub fn keep(&self, volume: usize, old: &shell::files::Tree, new: &mut Arc<shell::files::Tree>) {
        for (_, path, marker) in self.files.iter().filter(|(at, ..)| *at == volume) {
            let is_same = new.get(path).and_then(|node| node.text()) == Some(marker);
            if let Some(node) = old.get(path).filter(|_| is_same) {
                Arc::make_mut(new).insert(path.clone(), node.clone());
            }
        }
    }
}

impl Issuer {
    /// Gives a pod its tokens, or new ones.
    pub fn show(&self, uid: &str, sandbox: &mut Sandbox, now: Instant) {
        let mut files = sandbox.tokens.take().map(|shown| shown.files).unwrap_or_default();
        for (at, volume) in sandbox.volumes.iter().enumerate() {
            let marked = volume.iter().filter_map(|(path, node)| {
                let text = node.text().filter(|text| text.starts_with(MARK))?;
                Some((at, path.clone(), text.clone()))
            });
            files.extend(marked);
        }
        let mut renewed = Instant(i64::MAX);
        for (at, path, marker) in &files {
            let Some((token, seconds)) = self.issue(uid, sandbox, marker, now) else { continue };
            // As upstream: when four fifths of its time are over, and once a day in any case.
            let hold = Duration::secs((seconds * 4 / 5).min(24 * 3_600));
            renewed = renewed.min(now + hold);
            let Some(volume) = sandbox.volumes.get_mut(*at) else { continue };
            if let Some(node) = Arc::make_mut(volume).get_mut(path) {
                node.kind = Kind::File(token.into(), 0);
            }
        }
        sandbox.tokens = Some(Box::new(ProjectedTokens { renewed, files }));
    }

    fn issue(&self, uid: &str, pod: &Sandbox, marker: &str, now: Instant) -> Option<(String, i64)> {
        let mut words = marker.strip_prefix(MARK)?.splitn(4, ' ');
        let (namespace, account) = (words.next()?, words.next()?);
        let seconds: i64 = words.next()?.parse().ok()?;
        let audiences = [Str::from(words.next()?)];
        let (node, node_uid) = &self.node;
        let account_uid = self.accounts.get(&Key::new(namespace, account));
        let claims = Claims {
            namespace,
            account,
            account_uid: account_uid.map(Str::as_str),
            audiences: &audiences,
            from: now,
            seconds,
            bound: vec![
                ("node", about(node, Some(node_uid).filter(|uid| !uid.is_empty()))),
                ("pod", about(&pod.name, Some(&uid.into()))),
            ],
            id: Rng::stream(0, &format!("{uid}/{marker}/{}", now.0)).uuid(),
        };
        Some((claims.token(), seconds))
    }
}
