//! The certificates that visitors are shown, read from their Secrets: for which names they are, and until when.

use api::core::v1::Secret;
use api::object::Key;
use base::{Duration, Instant, Str};
use i18n::t;
use network::{Certificate, CertificateError};
use protocol::{Answer, Item, Kind, State, StatusIcon};

use super::front::{Front, Secured, host_label};
use crate::diagrams::{DiagramContext, help, in_namespace, marked};
use crate::item::{fact, key_of, plain, state};

/// Hosts whose certificates are looked at.
const SHOWN_MAX: usize = 6;
/// A certificate that holds for fewer days is worth a word.
const SOON: i64 = 21;

/// What visitors of a host are shown.
pub struct Shown {
    host: Str,
    secret: Key,
    state: State,
    names: Vec<Str>,
    days: Option<i64>,
    /// What is wrong with it.
    pub trouble: Option<Answer>,
}

/// The certificate of each host that has one.
pub fn all(look: &DiagramContext<'_>, front: &Front) -> Vec<Shown> {
    let mut found: Vec<Shown> = Vec::new();
    for one in &front.secured {
        if found.len() < SHOWN_MAX && !found.iter().any(|known| known.host == one.host) {
            found.push(shown(look, &front.namespace, one));
        }
    }
    found
}

fn shown(
    look: &DiagramContext<'_>,
    namespace: &Str,
    Secured { host, secret, text: named }: &Secured,
) -> Shown {
    let key = Key::new(namespace.clone(), secret.clone());
    let own = look.facts.certificate(&key);
    let asked = match own.as_ref().and_then(|own| own.names.first()) {
        // A listener for every host is fine with whatever its certificate is for.
        Some(name) if host.is_empty() => name.to_string(),
        _ => host.to_string(),
    };
    let asked = asked.replacen('*', "www", usize::from(asked.starts_with('*')));
    let (listener_host, host) = (host.clone(), host_label(host));
    let days = own.as_ref().map(|own| whole_days(own.not_after - look.now));
    let exists = look.world.object("Secret", &key).is_some();
    let wrong = match &own {
        None if !exists => Some((
            t!("ingress-view-no-secret", secret),
            t!("ingress-view-no-secret-summary", host, secret),
        )),
        None => {
            let text = t!("ingress-view-empty-secret-summary", host, secret);
            Some((t!("ingress-view-empty-secret", secret), text))
        }
        Some(own) => {
            own.fault(&asked, look.now, true).map(|fault| worded(host, own, &fault, look.now))
        }
    };
    let state = match &wrong {
        Some((word, _)) => state(StatusIcon::Failed, word.as_str()),
        None => {
            let days = days.unwrap_or(0);
            let mark = if days < SOON { StatusIcon::NotReady } else { StatusIcon::Ready };
            state(mark, t!("ingress-view-expires", days))
        }
    };
    let trouble = wrong.map(|(_, text)| {
        let look_at = || {
            let line = format!("kubectl describe secret {secret}{}", in_namespace(&key.namespace));
            help(t!("ingress-view-describe-secret"), line)
        };
        let cure = fitting(look, &key, &asked).map(|other| {
            named.put(t!("ingress-view-use-secret", name = other), "", &format!("\"{other}\""))
        });
        let help = cure.or_else(|| exists.then(look_at)).into_iter().collect();
        Answer { help, ..marked(StatusIcon::Failed, text) }
    });
    let names = own.map(|own| own.names).unwrap_or_default();
    Shown { host: listener_host, secret: key, state, names, days, trouble }
}

/// What a visitor holds against a certificate, in a few words and in a sentence.
fn worded(
    host: &str,
    own: &Certificate,
    fault: &CertificateError,
    now: Instant,
) -> (String, String) {
    match fault {
        CertificateError::Expired => {
            let days = whole_days(now - own.not_after).max(0);
            (t!("ingress-view-expired", days), t!("ingress-view-expired-summary", host, days))
        }
        CertificateError::NotYet => {
            let days = whole_days(own.not_before - now).max(0) + 1;
            (
                t!("ingress-view-not-yet-valid", days),
                t!("ingress-view-not-yet-valid-summary", host, days),
            )
        }
        _ => {
            let name = own.names.first().map_or(t!("ingress-view-no-name"), |name| name.as_str());
            (t!("ingress-view-wrong-name", name), t!("ingress-view-wrong-name-summary", host, name))
        }
    }
}

fn whole_days(time: Duration) -> i64 {
    time.as_micros().div_euclid(86_400_000_000)
}

/// Another Secret of the namespace whose certificate a visitor of the host would take.
fn fitting(look: &DiagramContext<'_>, not: &Key, host: &str) -> Option<Str> {
    const LOOKED_AT_MAX: usize = 200;
    let all = look.world.within::<Secret>(&not.namespace).take(LOOKED_AT_MAX);
    let tls = all.filter(|(key, secret)| *key != not && secret.type_ == "kubernetes.io/tls");
    let fits = |key: &Key| {
        let own = look.facts.certificate(key);
        own.is_some_and(|own| own.fault(host, look.now, true).is_none())
    };
    tls.map(|(key, _)| key).find(|key| fits(key)).map(|key| key.name.clone())
}

impl Shown {
    /// Whose certificate it is.
    pub fn host(&self) -> &str {
        &self.host
    }

    /// Returns the host as it is displayed.
    pub fn label(&self) -> &str {
        host_label(&self.host)
    }

    /// Whether visitors of a host get it.
    pub fn covers(&self, host: &str) -> bool {
        if self.host.is_empty() {
            return true;
        }
        let parent = host.split_once('.').map(|(_, parent)| parent);
        match self.host.strip_prefix("*.") {
            Some(rest) => parent.is_some_and(|parent| parent.eq_ignore_ascii_case(rest)),
            None => self.host.eq_ignore_ascii_case(host),
        }
    }

    /// A word about one that ends soon.
    pub fn soon(&self) -> Option<Answer> {
        let days = self.days.filter(|days| *days < SOON)?;
        Some(marked(
            StatusIcon::NotReady,
            t!("ingress-view-expires-summary", host = self.label(), days = days.max(0)),
        ))
    }

    /// Its item.
    pub fn item(&self, head: &str) -> Item {
        let key = format!("{}#{}", key_of(<Secret as api::Kind>::INFO, &self.secret), self.host);
        let names: Vec<&str> = self.names.iter().map(|name| name.as_str()).collect();
        Item {
            parent: Some(head.to_owned()),
            namespace: self.secret.namespace.to_string(),
            name: self.secret.name.to_string(),
            spoken: t!("ingress-view-certificate-spoken", host = self.label()),
            state: self.state.clone(),
            facts: vec![fact("Secret", self.secret.name.as_str()), fact("hosts", names.join(", "))],
            ..plain(&key, Kind::Secret, self.label())
        }
    }
}
