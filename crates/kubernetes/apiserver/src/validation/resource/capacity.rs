//! Validation for the request policy of a device's capacity, which says in what amounts claims may
//! share it.
//!
//! Follows `validateRequestPolicy`.

use api::Quantity;
use api::resource::v1::{CapacityRequestPolicy, CapacityRequestPolicyRange};
use base::Str;

use super::each;
use crate::validation::check::Errors;
use crate::validation::path::Path;

const VALUES_MAX: usize = 10;

/// Validates the policy of a capacity whose whole amount is `total`.
pub fn policy(e: &mut Errors, policy: &CapacityRequestPolicy, total: &Quantity, at: &Path) {
    let has_values = !policy.valid_values.is_empty();
    let default_at = at.child("default");

    match (&policy.valid_range, &policy.default_) {
        (Some(_), _) if has_values => {
            let why = "exactly one policy can be specified, cannot specify \"validValues\" and \
                       \"validRange\" at the same time";
            e.forbidden(at, why);
        }
        (Some(_), None) => e.required(&default_at, "required when validRange is defined"),
        (Some(valid), Some(default)) => range(e, valid, default, total, &at.child("validRange")),
        (None, _) if !has_values => {}
        (None, None) => e.required(&default_at, "required when validValues is defined"),
        (None, Some(default)) => {
            values(e, &policy.valid_values, default, total, &at.child("validValues"));
        }
    }
}

fn values(e: &mut Errors, values: &[Quantity], default: &Quantity, total: &Quantity, at: &Path) {
    for i in 1..values.len() {
        if values[i - 1] > values[i] {
            e.invalid(&at.index(i), &values[i], "values must be sorted in ascending order");
        }
    }

    let key = |value: &Quantity| Some(Str::from(value.value().to_string()));
    each(e, values, VALUES_MAX, at, key, |e, value, at| {
        if value > total {
            e.invalid(at, value, &format!("option is larger than capacity value: {total}"));
        }
    });
    if !values.contains(default) {
        e.invalid(at, default, "default value is not valid according to the requestPolicy");
    }
}

fn range(
    e: &mut Errors,
    range: &CapacityRequestPolicyRange,
    default: &Quantity,
    total: &Quantity,
    at: &Path,
) {
    let (min, min_at) = (&range.min, at.child("min"));
    if min > total {
        e.invalid(&min_at, min, &format!("min is larger than capacity value: {total}"));
    }
    if default < min {
        e.invalid(&min_at, default, &format!("default is less than min: {min}"));
    }

    if let Some(max) = &range.max {
        let at = at.child("max");
        if min > max {
            e.invalid(&at, min, &format!("min is larger than max: {max}"));
        }
        if max > total {
            e.invalid(&at, max, &format!("max is larger than capacity value: {total}"));
        }
        if default > max {
            e.invalid(&at, default, &format!("default is more than max: {max}"));
        }
    }

    let Some(step) = &range.step else { return };
    let at = at.child("step");
    let mut first_step = min.clone();
    first_step.add(step);
    if first_step > *total {
        let why = format!("one step {first_step} is larger than capacity value: {total}");
        e.invalid(&at, step, &why);
    }
    for value in [default].into_iter().chain(&range.max) {
        let distance = value.value().wrapping_sub(min.value());
        if distance.checked_rem(step.value()) != Some(0) {
            let why = format!("value is not a multiple of a given step ({step}) from ({min})");
            e.invalid(&at, value, &why);
        }
    }
}
