//! Defaults for `resource.k8s.io/v1`.
//!
//! Known deviations:
//! - A device taint's `timeAdded` is not defaulted.

use api::Object;
use api::resource::v1::*;
use base::{Str, lit};

use super::{by_kind, part, text};

/// Applies the defaults for the object's kind.
pub fn apply(object: &mut Object) {
    by_kind!(object,
        ResourceClaim => |claim: &mut ResourceClaim| {
            part(&mut claim.spec, spec);
            part(&mut claim.status, |status| {
                let results = status.allocation.iter_mut().flat_map(|a| a.devices.results.iter_mut());
                results.for_each(|result| tolerations(&mut result.tolerations));
            });
        },
        ResourceClaimTemplate => |template: &mut ResourceClaimTemplate| {
            part(&mut template.spec, |inner| spec(&mut inner.spec));
        },
    );
}

fn spec(spec: &mut ResourceClaimSpec) {
    for request in spec.devices.requests.iter_mut() {
        if let Some(exact) = &mut request.exactly {
            count(&mut exact.allocation_mode, &mut exact.count);
            tolerations(&mut exact.tolerations);
        }
        for subrequest in request.first_available.iter_mut() {
            count(&mut subrequest.allocation_mode, &mut subrequest.count);
            tolerations(&mut subrequest.tolerations);
        }
    }
}

/// Defaults a request to exactly one device.
fn count(mode: &mut Str, count: &mut i64) {
    text(mode, lit!("ExactCount"));
    if mode == "ExactCount" && *count == 0 {
        *count = 1;
    }
}

fn tolerations(tolerations: &mut [DeviceToleration]) {
    tolerations.iter_mut().for_each(|toleration| text(&mut toleration.operator, lit!("Equal")));
}
