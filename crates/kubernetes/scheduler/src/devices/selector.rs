//! The CEL selectors of DeviceClasses and device requests.
//!
//! Upstream: `staging/src/k8s.io/dynamic-resource-allocation/cel/compile.go`.

use api::resource::v1::{Device, DeviceAttribute};
use base::Str;
use cel::{Env, Evaluator, Program, Type, Value};

/// Compiles an expression about the variable `device`.
pub(super) fn compile(expression: &str) -> Result<Program, String> {
    let by_domain = Type::map(Type::STRING, Type::map(Type::STRING, Type::Dyn));
    let fields =
        [("driver", Type::STRING), ("attributes", by_domain.clone()), ("capacity", by_domain)];
    let variables = vec![("device", Type::object("kubernetes.DRADevice", &fields))];
    Env { variables, ..Env::default() }.compile(expression)
}

/// Returns whether all expressions are true for a device.
pub(super) fn matches(programs: &[Program], driver: &Str, device: &Device) -> bool {
    let attributes = device.attributes.iter().map(|(name, entry)| (name, attribute(entry)));
    let capacity = device.capacity.iter();
    let capacity =
        capacity.map(|(name, entry)| (name, Value::Quantity(entry.value.clone().into())));
    let device = Value::map(vec![
        (Value::str("driver"), Value::Str(driver.clone())),
        (Value::str("attributes"), by_domain(driver, attributes.collect())),
        (Value::str("capacity"), by_domain(driver, capacity.collect())),
    ]);

    let mut evaluator = Evaluator::new(vec![("device", device)]);
    programs.iter().all(|program| matches!(evaluator.run(program), Ok(Value::Bool(true))))
}

/// Groups values named `DOMAIN/NAME` by their domain, which defaults to the driver's name.
fn by_domain(driver: &str, values: Vec<(&Str, Value)>) -> Value {
    let mut domains = vec![(driver, Vec::new())];
    for (name, value) in values {
        let (domain, name) = name.split_once('/').unwrap_or((driver, name));
        match domains.iter_mut().find(|(existing, _)| *existing == domain) {
            Some((_, entries)) => entries.push((Value::str(name), value)),
            None => domains.push((domain, vec![(Value::str(name), value)])),
        }
    }
    Value::map(
        domains
            .into_iter()
            .map(|(name, members)| (Value::str(name), Value::map(members)))
            .collect(),
    )
}

fn attribute(attribute: &DeviceAttribute) -> Value {
    let version = |text: &Str| {
        let env = Env { variables: vec![("text", Type::STRING)], ..Env::default() };
        let mut evaluator = Evaluator::new(vec![("text", Value::Str(text.clone()))]);
        evaluator.run(&env.compile("semver(text)").ok()?).ok()
    };
    let value = attribute.string.clone().map(Value::Str);
    let value = value.or(attribute.int.map(Value::Int)).or(attribute.bool.map(Value::Bool));
    value.or_else(|| version(attribute.version.as_ref()?)).unwrap_or(Value::Null)
}
