//! Finds the names of objects in a command's output, so that the terminal can link them.

use std::collections::BTreeMap;

use api::KINDS;
use api::object::{Key as ObjectKey, KindInfo};
use cluster::Cluster;
use protocol::output::{ESCAPE, chars_outside_sequences};
use protocol::{Key, Mention};

use super::values;

/// Maximum number of words per message to look up as object names.
const WORDS_MAX: usize = 4_000;
/// How much of a message with escape sequences is searched for those words.
const STYLED_BYTES_MAX: usize = 64 << 10;

/// The kinds to try for a name without a kind, in order.
const COMMON_KINDS: &str = "pod node deployment service statefulset daemonset replicaset job cronjob ingress configmap secret \
    persistentvolumeclaim persistentvolume namespace serviceaccount";

fn kind_of(word: &str) -> Option<&'static KindInfo> {
    let word = word.split('.').next().unwrap_or(word);
    KINDS.iter().copied().find(|kind| kind.singular == word || kind.plural == word)
}

/// Finds the object names and table cells in `text` that can become links.
pub(crate) fn mentions(cluster: &Cluster, text: &str) -> Vec<Mention> {
    if !text.contains(ESCAPE) {
        return plain_mentions(cluster, text);
    }

    // Search the text without its escape sequences, and then map the offsets back.
    let mut plain = String::new();
    let mut offsets = Vec::new();
    for (at, character) in chars_outside_sequences(text) {
        if at > STYLED_BYTES_MAX && character.is_whitespace() {
            break;
        }
        plain.push(character);
        offsets.extend((at as u32..).take(character.len_utf8()));
    }

    let mut mentions = plain_mentions(cluster, &plain);
    for mention in &mut mentions {
        mention.start = offsets[mention.start as usize];
        mention.end = offsets[mention.end as usize - 1] + 1;
    }
    mentions
}

fn plain_mentions(cluster: &Cluster, text: &str) -> Vec<Mention> {
    let (_, current_namespace) = cluster.terminal_context();
    let common_kinds: Vec<&KindInfo> =
        COMMON_KINDS.split_whitespace().filter_map(kind_of).collect();

    let mut mentions = Vec::new();
    let mut table = Table::default();
    let mut words_left = WORDS_MAX;
    let mut end = 0;

    for line in text.split_inclusive('\n') {
        let start = end;
        end += line.len();
        if line.split_whitespace().any(|word| word == "NAME" || word == "NAMESPACE") {
            table = Table::new(line);
            continue;
        }

        let namespace = if table.has_namespaces {
            line.split_whitespace().next().unwrap_or(&current_namespace)
        } else {
            current_namespace.as_str()
        };
        for (at, word) in words(line).take(words_left) {
            words_left -= 1;
            let key = match kind_before(&line[..at]) {
                Some(kind) => key_of(cluster, kind, namespace, word),
                None => table.find(cluster, &common_kinds, namespace, word),
            };
            if let Some(key) = key {
                let start = (start + at) as u32;
                let end = start + word.len() as u32;
                mentions.push(Mention { start, end, key, field: String::new() });
            }
        }

        if words_left > 0 {
            add_cells(line, start, &table.columns, &mut mentions);
        }
    }
    mentions
}

/// The table that a line of output belongs to. Before the first header, it has no columns.
#[derive(Default)]
struct Table<'a> {
    /// The offset and heading of each column.
    columns: Vec<(usize, &'a str)>,
    /// Whether each row starts with its namespace.
    has_namespaces: bool,
    /// The kinds whose tables have these columns.
    kinds: Vec<&'static KindInfo>,
    /// The results of [`Table::find`], by namespace and name.
    found: BTreeMap<(String, String), Option<Key>>,
}

impl Table<'_> {
    fn new(header: &str) -> Table<'_> {
        let columns = columns_of(header);
        let kinds = values::kinds_with(columns.iter().map(|(_, name)| *name));
        Table {
            kinds: kinds.into_iter().filter_map(kind_of).collect(),
            columns,
            has_namespaces: header.starts_with("NAMESPACE"),
            found: BTreeMap::new(),
        }
    }

    /// Looks for an object by name, among the table's kinds and then among `other_kinds`.
    fn find(
        &mut self,
        cluster: &Cluster,
        other_kinds: &[&'static KindInfo],
        namespace: &str,
        name: &str,
    ) -> Option<Key> {
        let mut kinds = self.kinds.iter().chain(other_kinds);
        let search = || kinds.find_map(|kind| key_of(cluster, kind, namespace, name));
        self.found.entry((namespace.into(), name.into())).or_insert_with(search).clone()
    }
}

/// Returns the kind at the end of a text such as `deployment.apps/`.
fn kind_before(text: &str) -> Option<&'static KindInfo> {
    let text = text.strip_suffix('/')?;
    kind_of(text.rsplit(|c: char| !c.is_ascii_lowercase() && c != '.').next().unwrap_or(""))
}

/// Returns the offset and heading of each column in a table's header line.
fn columns_of(head: &str) -> Vec<(usize, &str)> {
    let names = head.split("  ").map(str::trim).filter(|name| !name.is_empty());
    let mut end = 0;
    let locate = |name| {
        let at = end + head[end..].find(name)?;
        end = at + str::len(name);
        Some((at, name))
    };
    names.filter_map(locate).collect()
}

/// Adds a link for each cell of a row whose field is known. The NAME column identifies the object.
fn add_cells(line: &str, start: usize, columns: &[(usize, &str)], mentions: &mut Vec<Mention>) {
    let Some((name_column, _)) = columns.iter().find(|(_, name)| *name == "NAME") else { return };
    if !is_row(line, columns) {
        return;
    }

    let first_in_row =
        mentions.partition_point(|mention| (mention.start as usize) < start + name_column);
    let Some(key) = mentions.get(first_in_row).map(|mention| mention.key.clone()) else { return };
    let kind = key.split('/').next().unwrap_or_default();
    for (at, (from, name)) in columns.iter().enumerate() {
        let to = columns.get(at + 1).map_or(line.len(), |(next, _)| *next);
        let Some(cell) = line.get(*from..to).map(str::trim_end) else { continue };
        if cell.is_empty() {
            continue;
        }
        let Some(field) = values::of_column(kind, name) else { continue };

        // A cell that has an object's name is a link already.
        let start = (start + from) as u32;
        let end = start + cell.len() as u32;
        if mentions[first_in_row..].iter().all(|other| other.end <= start || other.start >= end) {
            mentions.push(Mention {
                start,
                end,
                key: key.clone(),
                field: field.link_text().into(),
            });
        }
    }
    base::sort::by_key(&mut mentions[first_in_row..], |mention| mention.start);
}

/// Returns whether a line has a gap before each column that it reaches. The output of a later
/// command has no header to end the table, but its words run across the columns.
fn is_row(line: &str, columns: &[(usize, &str)]) -> bool {
    let line = line.trim_end().as_bytes();
    let mut starts = columns.iter().skip(1).map(|(from, _)| *from);
    starts.all(|from| from >= line.len() || line[..from].ends_with(b"  "))
}

/// Returns the words that could be object names, with their offsets.
fn words(line: &str) -> impl Iterator<Item = (usize, &str)> {
    let in_name = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-' || c == '.';
    let mut rest = 0;
    std::iter::from_fn(move || {
        loop {
            let start = rest + line[rest..].find(in_name)?;
            let end = line[start..].find(|c| !in_name(c)).map_or(line.len(), |at| start + at);
            rest = end;
            // Skip parts of longer words, such as `unning` in `Running`, and numbers.
            let is_whole = !line[..start].ends_with(|c: char| c.is_alphanumeric() || c == '_')
                && !line[end..].starts_with(|c: char| c.is_alphanumeric() || c == '_' || c == ':');
            let word = line[start..end].trim_end_matches(['.', '-']);
            if is_whole && word.len() > 1 && word.contains(|c: char| c.is_ascii_lowercase()) {
                return Some((start, word));
            }
        }
    })
}

fn key_of(cluster: &Cluster, kind: &'static KindInfo, namespace: &str, name: &str) -> Option<Key> {
    let namespace = if kind.namespaced { namespace } else { "" };
    cluster.server().get(kind, namespace, name)?;
    Some(viewmodel::key_of(kind, &ObjectKey::new(namespace, name)))
}

#[cfg(test)]
mod tests {
    use cluster::Command as Input;

    use super::*;

    fn check(text: &str, want: &str) {
        let mut cluster = Cluster::new(cluster::Config::default());
        for line in [
            "kubectl create deployment web --image=nginx",
            "kubectl create service clusterip web --tcp=80",
        ] {
            cluster.command(Input::Terminal(line.into()));
        }
        cluster.take_printed();
        let describe =
            |m: &Mention| format!("{}={}", &text[m.start as usize..m.end as usize], m.key);
        let found: Vec<String> = mentions(&cluster, text)
            .iter()
            .map(|mention| [describe(mention).as_str(), &mention.field].join("."))
            .map(|found| found.trim_end_matches('.').to_owned())
            .collect();
        assert_eq!(found.join(" "), want, "{text}");
    }

    #[test]
    fn names_link_to_their_objects() {
        check("service/web created\n", "web=service/default/web");
        check("deployment.apps/web scaled\n", "web=deployment/default/web");
        check("NAME   TYPE   CLUSTER-IP\nweb    x\n", "web=service/default/web");
        check(
            "NAME   READY   UP-TO-DATE\nweb    1/1     1\n",
            "web=deployment/default/web 1/1=deployment/default/web.status.readyReplicas \
             1=deployment/default/web.status.updatedReplicas",
        );
        check(
            "NAMESPACE   NAME   TYPE\ndefault     web    X\n",
            "default=namespace/default web=service/default/web X=service/default/web.spec.type",
        );
        check("✓ \x1b[1mservice/\x1b[32mweb\x1b[0m\n", "web=service/default/web");
        check("webs web2 Web web_1 10.96.0.1\n", "");
    }

    #[test]
    fn text_after_a_table_has_no_cells() {
        check(
            "NAME   READY   UP-TO-DATE\n5s   Normal   ScalingReplicaSet   deployment/web\n",
            "web=deployment/default/web",
        );
    }
}
