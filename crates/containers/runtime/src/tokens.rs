//! Projected ServiceAccount tokens in Pod volumes.
//!
//! Identical Pods share their volume contents, and few processes read their token. The token file
//! therefore holds a placeholder until the first command runs in the Pod. It is then replaced with
//! a real token, which is rotated before it expires.
//!
//! Known deviations:
//! - The kubelet signs tokens itself instead of using the TokenRequest API.

use std::sync::Arc;

use api::object::Key;
use base::{BTreeMap, Duration, Instant, Rng, Str};
use pki::token::{Claims, ISSUER, about};
use shell::files::Kind;

use super::container::Sandbox;

/// Issues ServiceAccount tokens for the Pods on a node.
#[derive(Clone, Debug, Default)]
pub struct Issuer {
    /// The node's name and UID.
    pub node: (Str, Str),
    /// The UID of each ServiceAccount.
    pub accounts: BTreeMap<Key, Str>,
}

/// The tokens issued to a Pod.
#[derive(Clone, Debug)]
pub struct ProjectedTokens {
    /// The time of the next rotation.
    pub renewed: Instant,
    /// The volume index, path and placeholder of each token.
    files: Vec<(usize, Str, Str)>,
}

const MARK: &str = "\u{0}token ";

/// Returns the placeholder that a token file holds until the token is issued.
pub fn marker(account: &Key, audience: &str, seconds: i64) -> Str {
    let audience = if audience.is_empty() { ISSUER } else { audience };
    format!("{MARK}{} {} {seconds} {audience}", account.namespace, account.name).into()
}

impl ProjectedTokens {
    /// Copies already issued tokens from a volume's old contents into its refreshed contents.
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
    /// Issues or rotates a Pod's tokens.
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
            // Like the kubelet, rotate at 80% of the lifetime or after 24 hours, whichever is
            // first.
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
