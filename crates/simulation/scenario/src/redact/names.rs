//! Decides whether a variable, key, flag or header holds a credential, from its name and value.

/// Endings of the words that name a credential, as in `PGPASSWORD` or `requirepass`.
const CREDENTIAL_ENDINGS: &str = "password passwd passwort passphrase passcode pass pwd pswd \
    secret token credential key keystore authorization";
/// Words that name a credential only at the end of a name, unlike in `AUTH_PROXY`.
const FINAL_WORDS: &str = "auth basicauth masterauth pw psw rootpw bindpw dbpw cred creds pat psk \
    pin salt pepper sig signature cookie jwt bearer hmac p12 pfx jks keytab";
/// Ordinary words with one of the credential endings.
const LOOKALIKES: &str = "bypass compass surpass overpass multipass sshpass askpass oldpwd monkey \
    valkey turkey hockey hotkey newkey pubkey publickey";
/// Last words of names that say where a credential is or how it's used.
const SETTING_ENDINGS: &str = "file filename path dir directory location mount name namespace ref \
    url uri endpoint host hostname addr address port domain region bucket user username issuer \
    audience scope header field prefix type method mode provider backend driver engine format \
    algorithm encryption encoding policy version size length bits count limit ttl timeout lifetime \
    expiry expires expiration age interval period duration ms seconds minutes hours days enabled \
    disabled required serializer deserializer converter class stdin hosts servers pub";
/// Extensions of files whose lines are checked separately, whatever their name.
const CONFIG_EXTENSIONS: &str =
    "yaml yml json toml ini conf cfg properties xml sh py js lua sql html";
/// Words that turn the rest of a name into a setting, as in `MAX_TOKENS`.
const SETTING_MARKERS: &str = "max min use no skip ask enable disable allow existing checksum";
/// Words before `key` that give it another meaning.
const KEY_QUALIFIERS: &str = "public cache partition sort routing shard foreign topology label \
    annotation taint idempotency password";
/// Words before `secret` that make it the name of a Secret, as in `envFromSecret`.
const SECRET_QUALIFIERS: &str = "tls pull from existing";
/// Words before `pass` in nginx's directives.
const PASS_QUALIFIERS: &str = "proxy fastcgi uwsgi scgi grpc memcached";
/// Values that choose a behavior.
const SWITCHES: &str = "true false yes no on off 0 1 none null ~ enabled disabled required \
    optional auto basic bearer ldap oidc oauth oauth2 jwt trust md5 scram-sha-256";

fn has(list: &str, word: &str) -> bool {
    list.split(' ').any(|entry| entry.eq_ignore_ascii_case(word))
}

/// Splits a name in snake, kebab, dotted or camel case into lowercase words.
fn words(name: &str) -> Vec<String> {
    let mut spaced = String::new();
    let mut previous = ' ';
    for character in name.chars() {
        if character.is_uppercase() && previous.is_lowercase() {
            spaced.push(' ');
        }
        spaced.push(character.to_ascii_lowercase());
        previous = character;
    }

    let words = spaced.split(|c: char| !c.is_alphanumeric());
    words.filter(|word| word.contains(char::is_alphabetic)).map(str::to_owned).collect()
}

/// Returns whether `value` is a credential, given the name that it's assigned to.
pub(super) fn is_credential(name: &str, value: &str) -> bool {
    if !suggests_credential(name) || is_harmless(value) {
        return false;
    }

    // Charts name an entry of a Secret this way, as in `authKey: redis-password`.
    let last_word = value.rsplit('-').next().unwrap_or(value);
    let is_words = value.chars().all(|c| c.is_ascii_lowercase() || c == '-');
    if name == "authKey" && is_words && matches!(last_word, "auth" | "password") {
        return false;
    }
    // They also do so for a Secret that the user provides, as in `existingCookieKey: erlang-cookie`.
    let is_existing_key = name.starts_with("existing") && name.ends_with("Key");
    if is_existing_key && is_words && suggests_credential(last_word) {
        return false;
    }

    // A bare `key`, or one such as `key1`, is usually the key of a map or a label.
    let name = name.trim_end_matches(char::is_numeric);
    let is_random = value.contains(char::is_numeric) || value.contains(char::is_uppercase);
    !matches!(name, "key" | "keys") || value.len() >= 8 && is_random
}

/// Returns whether a name is one for a credential.
pub(super) fn suggests_credential(name: &str) -> bool {
    let words = words(name);
    let position = match words.last() {
        Some(last) if has(FINAL_WORDS, last) => Some(words.len() - 1),
        _ => words.iter().rposition(|word| is_credential_word(word)),
    };
    let Some(position) = position else { return false };

    let qualifier = words[..position].last().map_or("", String::as_str);
    let has_other_meaning = match words[position].as_str() {
        "key" | "keys" => has(KEY_QUALIFIERS, qualifier),
        "pass" => name.starts_with(qualifier) && has(PASS_QUALIFIERS, qualifier),
        "secret" | "secrets" => has(SECRET_QUALIFIERS, qualifier),
        _ => false,
    };
    !(has_other_meaning || has(SETTING_MARKERS, qualifier) || is_setting(name))
}

/// Returns whether a name such as `existingSecret` or `secretName` is one for the name of a Secret.
pub fn refers_to_secret(name: &str) -> bool {
    match &words(name)[..] {
        [.., before, last] if last == "secret" || last == "secrets" => {
            has(SECRET_QUALIFIERS, before)
        }
        [.., before, last] => before == "secret" && last == "name",
        _ => false,
    }
}

fn is_credential_word(word: &str) -> bool {
    let word = word.trim_end_matches(char::is_numeric);
    let singular = word.strip_suffix('s').unwrap_or(word);
    let has_ending = |ending| word.ends_with(ending) || singular.ends_with(ending);
    if CREDENTIAL_ENDINGS.split(' ').any(has_ending) {
        return !has(LOOKALIKES, word);
    }

    // Words can be run together, as in `PASSWORDHASH`.
    let parts = word.split_once("password").or_else(|| word.split_once("secret"));
    parts.is_some_and(|(_, rest)| !has(SETTING_ENDINGS, rest))
}

/// Returns whether a name is one for an ordinary setting, such as a host or a path.
pub(super) fn is_setting(name: &str) -> bool {
    name.rsplit_once('.').is_some_and(|(_, extension)| has(CONFIG_EXTENSIONS, extension))
        || words(name).last().is_some_and(|word| has(SETTING_ENDINGS, word) || word == "database")
}

/// Returns whether a value is a word that configuration files use anyway, such as `password`.
pub(super) fn is_common_word(value: &str) -> bool {
    [CREDENTIAL_ENDINGS, SETTING_ENDINGS, SWITCHES].iter().any(|list| has(list, value))
}

/// Returns whether a value is empty, a switch, a path, a key's file name or a reference.
pub(super) fn is_harmless(value: &str) -> bool {
    value.is_empty()
        || has(SWITCHES, value)
        || is_path(value)
        || is_key_file(value)
        || is_reference(value)
}

fn is_key_file(value: &str) -> bool {
    value.rsplit_once('.').is_some_and(|(stem, extension)| {
        matches!(extension, "crt" | "key" | "pem")
            && stem.chars().all(|c| c.is_ascii_lowercase() || "._-".contains(c))
    })
}

fn is_path(value: &str) -> bool {
    let prefixes = ["/", "./", "../", "~/", "file:///", "file:/", "classpath:"];
    let Some(path) = prefixes.iter().find_map(|prefix| value.strip_prefix(prefix)) else {
        return false;
    };

    // A template or a shell may fill in the rest, as in `/etc/tls/{{ .Values.name }}`.
    let path = ["{{", "${"]
        .iter()
        .fold(path, |path, opening| path.split_once(opening).map_or(path, |(start, _)| start));

    // Base64 can start with a slash too.
    let top = path.split('/').next().unwrap_or(path);
    top.chars().all(|c| c.is_ascii_lowercase() || "._-".contains(c))
        && path.chars().all(|c| c.is_alphanumeric() || "/._-".contains(c))
}

/// Returns whether a value is filled in later, by Kubernetes, a shell or a template.
pub(super) fn is_reference(value: &str) -> bool {
    let openings = ["$(", "$$(", "${", "$__", "{{", "%(", "<%", "`"];
    // The quote of a string around the variable may follow it.
    let is_variable = value.trim_end_matches('"').strip_prefix('$').is_some_and(|name| {
        name.chars().all(|c| c.is_ascii_uppercase() || c.is_ascii_digit() || c == '_')
            || name.chars().all(|c| c.is_ascii_lowercase() || c == '_')
    });
    is_variable || openings.iter().any(|opening| value.starts_with(opening))
}
