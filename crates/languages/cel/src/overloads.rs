//! The signatures of all functions and operators.

use std::sync::OnceLock;

use base::BTreeMap;

use crate::Type;

/// One line for each group of overloads: `NAMES: ARGUMENTS -> RESULT`.
///
/// A name with a leading dot is a method, whose target is the first argument. Types are written in
/// prefix order, so `map A list B` is `map(A, list(B))`. `A` and `B` are type parameters, and a line
/// that ends with `| TYPES` is repeated with `T` as each of them.
const SIGNATURES: &str = "\
_?_:_: bool A A -> A
_&&_ _||_: bool bool -> bool
!_: bool -> bool
-_: T -> T | int double
_==_ _!=_: A A -> bool
_<_ _<=_ _>_ _>=_: T T -> bool | bool string bytes timestamp duration
_<_ _<=_ _>_ _>=_: int T -> bool | int uint double
_<_ _<=_ _>_ _>=_: uint T -> bool | int uint double
_<_ _<=_ _>_ _>=_: double T -> bool | int uint double
_+_ _-_ _*_ _/_: T T -> T | int uint double
_%_: T T -> T | int uint
_+_: T T -> T | string bytes
_+_: list A list A -> list A
_+_ _-_: T duration -> T | timestamp duration
_+_: duration timestamp -> timestamp
_-_: timestamp timestamp -> duration
_[_]: list A int -> A
_[_]: map A B A -> B
_[_] _[?_]: optional_type list A int -> optional_type A
_[_] _[?_]: optional_type map A B A -> optional_type B
_[?_]: list A int -> optional_type A
_[?_]: map A B A -> optional_type B
@in: A list A -> bool
@in: A map A B -> bool
size .size: T -> int | string bytes
size .size: list A -> int
size .size: map A B -> int
type: A -> type A
dyn: A -> dyn
bool: T -> bool | bool string
bytes: T -> bytes | bytes string
double: T -> double | double int uint string
int: T -> int | int uint double string timestamp duration
uint: T -> uint | int uint double string
string: T -> string | string bool int uint double bytes timestamp duration net.IP net.CIDR
duration: T -> duration | duration string
timestamp: T -> timestamp | timestamp string int
.getFullYear .getMonth .getDayOfYear .getDayOfMonth .getDate .getDayOfWeek: timestamp -> int
.getFullYear .getMonth .getDayOfYear .getDayOfMonth .getDate .getDayOfWeek: timestamp string -> int
.getHours .getMinutes .getSeconds .getMilliseconds: T -> int | timestamp duration
.getHours .getMinutes .getSeconds .getMilliseconds: timestamp string -> int
.contains .startsWith .endsWith .matches matches: string string -> bool
.charAt .substring: string int -> string
.substring: string int int -> string
.indexOf .lastIndexOf: string string -> int
.indexOf .lastIndexOf: string string int -> int
.lowerAscii .upperAscii .trim strings.quote jsonpatch.escapeKey: string -> string
.replace: string string string -> string
.replace: string string string int -> string
.split .findAll: string string -> list string
.split .findAll: string string int -> list string
.find: string string -> string
.join: list string -> string
.join: list string string -> string
.format: string list dyn -> string
.indexOf .lastIndexOf: list A A -> int
.isSorted: list T -> bool | int uint double bool duration timestamp string bytes
.min .max: list T -> T | int uint double bool duration timestamp string bytes
.sort: list T -> list T | int uint double bool duration timestamp string bytes
.sum: list T -> T | int uint double duration
.distinct .reverse: list A -> list A
.slice: list A int int -> list A
.flatten: list list A -> list A
.flatten: list dyn int -> list dyn
lists.range: int -> list int
sets.contains sets.equivalent sets.intersects: list A list A -> bool
optional.of optional.ofNonZeroValue: A -> optional_type A
optional.none: -> optional_type A
.hasValue: optional_type A -> bool
.value: optional_type A -> A
.or: optional_type A optional_type A -> optional_type A
.orValue: optional_type A A -> A
.first .last: list A -> optional_type A
optional.unwrap .unwrapOpt: list optional_type A -> list A
isURL isQuantity isIP isCIDR isSemver ip.isCanonical: string -> bool
url: string -> kubernetes.URL
.getScheme .getHost .getHostname .getPort .getEscapedPath: kubernetes.URL -> string
.getQuery: kubernetes.URL -> map string list string
quantity: string -> kubernetes.Quantity
sign .sign .asInteger: kubernetes.Quantity -> int
.isInteger: kubernetes.Quantity -> bool
.asApproximateFloat: kubernetes.Quantity -> double
.add .sub: kubernetes.Quantity T -> kubernetes.Quantity | kubernetes.Quantity int
.isGreaterThan .isLessThan: T T -> bool | kubernetes.Quantity kubernetes.Semver
.compareTo: T T -> int | kubernetes.Quantity kubernetes.Semver
semver: string -> kubernetes.Semver
semver: string bool -> kubernetes.Semver
isSemver: string bool -> bool
.major .minor .patch: kubernetes.Semver -> int
ip: string -> net.IP
.family: net.IP -> int
.isUnspecified .isLoopback .isLinkLocalMulticast .isLinkLocalUnicast .isGlobalUnicast: net.IP -> bool
cidr: string -> net.CIDR
.containsIP: net.CIDR T -> bool | string net.IP
.containsCIDR: net.CIDR T -> bool | string net.CIDR
.ip: net.CIDR -> net.IP
.masked: net.CIDR -> net.CIDR
.prefixLength: net.CIDR -> int
format.named: string -> optional_type kubernetes.NamedFormat
format.dns1123Label format.dns1123Subdomain format.dns1035Label format.qualifiedName: -> kubernetes.NamedFormat
format.dns1123LabelPrefix format.dns1123SubdomainPrefix format.dns1035LabelPrefix: -> kubernetes.NamedFormat
format.labelValue format.uri format.uuid format.byte format.date format.datetime: -> kubernetes.NamedFormat
.validate: kubernetes.NamedFormat string -> optional_type list string
.path: kubernetes.authorization.Authorizer string -> kubernetes.authorization.PathCheck
.group: kubernetes.authorization.Authorizer string -> kubernetes.authorization.GroupCheck
.serviceAccount: T string string -> T | kubernetes.authorization.Authorizer
.resource: kubernetes.authorization.GroupCheck string -> kubernetes.authorization.ResourceCheck
.subresource .namespace .name .fieldSelector .labelSelector: T string -> T | kubernetes.authorization.ResourceCheck
.check: T string -> kubernetes.authorization.Decision | kubernetes.authorization.PathCheck kubernetes.authorization.ResourceCheck
.allowed .errored: kubernetes.authorization.Decision -> bool
.reason .error: kubernetes.authorization.Decision -> string";

/// A signature. Its type parameters are `Type::Variable(0)` and `Type::Variable(1)`.
#[derive(Clone)]
pub(crate) struct Overload {
    pub is_method: bool,
    pub args: Vec<Type>,
    pub result: Type,
}

/// Returns a function's overloads, or none if there is no such function.
pub(crate) fn of(name: &str) -> &'static [Overload] {
    static TABLE: OnceLock<BTreeMap<&'static str, Vec<Overload>>> = OnceLock::new();
    TABLE.get_or_init(table).get(name).map_or(&[], Vec::as_slice)
}

fn table() -> BTreeMap<&'static str, Vec<Overload>> {
    let mut table = BTreeMap::<_, Vec<Overload>>::new();
    for line in SIGNATURES.lines() {
        let (names, rest) = line.split_once(": ").expect("a line starts with names");
        let (signature, choices) = rest.split_once(" | ").unwrap_or((rest, ""));
        for choice in choices.split(' ') {
            let words = signature.split(' ').filter(|word| *word != "->");
            let mut words = words.map(|word| if word == "T" { choice } else { word });
            let mut args: Vec<Type> = std::iter::from_fn(|| next_type(&mut words)).collect();
            let result = args.pop().expect("a signature has a result");
            for name in names.split(' ') {
                let overload = Overload {
                    is_method: name.starts_with('.'),
                    args: args.clone(),
                    result: result.clone(),
                };
                table.entry(name.trim_start_matches('.')).or_default().push(overload);
            }
        }
    }
    table
}

fn next_type(words: &mut dyn Iterator<Item = &'static str>) -> Option<Type> {
    Some(match words.next()? {
        "A" => Type::Variable(0),
        "B" => Type::Variable(1),
        "dyn" => Type::Dyn,
        "map" => Type::map(next_type(words)?, next_type(words)?),
        name @ ("list" | "optional_type" | "type") => {
            Type::Generic(name, [next_type(words)?].into())
        }
        name => Type::Named(name),
    })
}
