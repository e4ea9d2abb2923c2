//! Entry points to the page's wasm modules, so that a visit downloads only the code that it uses.
//!
//! A release build moves everything that is reachable only through [`Module::run`] to that module.
//! Outside the page, every module counts as loaded.

use std::cell::Cell;

use serde::de::Error;
use serde::{Deserialize, Deserializer};

mod marker;

/// The number of modules.
pub const COUNT: usize = marker::MODULES.len();

/// One of the page's modules.
#[derive(Clone, Copy)]
pub struct Module<const INDEX: usize>;

/// Returns whether the module with this index has loaded, and requests it if not.
pub type Loader = fn(usize) -> bool;

thread_local! {
    static LOADER: Cell<Option<Loader>> = const { Cell::new(None) };
}

/// Sets the loader. The page does this before anything else.
pub fn set_loader(loader: Loader) {
    LOADER.set(Some(loader));
}

impl<const INDEX: usize> Module<INDEX> {
    /// Calls `code` if this module has loaded, and requests the module if not.
    pub fn run<T>(self, code: impl FnOnce() -> T) -> Option<T> {
        self.request().then(|| Self::enter(code))
    }

    /// Returns whether this module has loaded, and requests it if not.
    pub fn request(self) -> bool {
        LOADER.get().is_none_or(|loader| loader(INDEX))
    }

    #[inline(never)]
    fn enter<T>(code: impl FnOnce() -> T) -> T {
        std::hint::black_box(const { marker::ENTRY_MARKER + INDEX as u32 });
        code()
    }

    /// Deserializes a value with code in this module. Fails if that hasn't loaded.
    pub(crate) fn read<'de, T: Deserialize<'de>, D: Deserializer<'de>>(
        input: D,
    ) -> Result<T, D::Error> {
        if Self.request() { Self::enter(|| T::deserialize(input)) } else { Err(not_loaded()) }
    }

    /// Like [`Module::read`], but `None` doesn't need the module.
    pub(crate) fn read_option<'de, T: Deserialize<'de>, D: Deserializer<'de>>(
        input: D,
    ) -> Result<Option<T>, D::Error> {
        Ok(Option::<Deferred<INDEX, T>>::deserialize(input)?.map(|deferred| deferred.0))
    }
}

#[inline(never)]
fn not_loaded<E: Error>() -> E {
    E::custom("a module hasn't loaded")
}

struct Deferred<const INDEX: usize, T>(T);

impl<'de, const INDEX: usize, T: Deserialize<'de>> Deserialize<'de> for Deferred<INDEX, T> {
    fn deserialize<D: Deserializer<'de>>(input: D) -> Result<Self, D::Error> {
        Module::<INDEX>::read(input).map(Self)
    }
}

/// Declares a constant for each module, and its type, which Serde's attributes can name.
macro_rules! modules {
    ($($(#[$doc:meta])* $constant:ident: $alias:ident = $name:literal;)*) => {$(
        #[doc = concat!("The `", $name, "` module.")]
        $(#[$doc])*
        pub const $constant: $alias = Module;
        pub(crate) type $alias = Module<{ marker::index($name) }>;
    )*};
}

modules! {
    /// The header, the diagram's bar and the other panels of the first screen.
    PLAYGROUND: Playground = "playground";
    /// Present mode, embedded figures, handles and what the diagrams share.
    SCENE: Scene = "scene";
    /// Two diagrams side by side.
    FUTURES: Futures = "futures";
    NODE_RESOURCES: NodeResources = "shelf";
    POD: Pod = "pod";
    LABELS: Labels = "labels";
    SERVICE: Service = "service";
    DEPLOYMENT: Deployment = "deployment";
    DAEMONSET: Daemonset = "daemonset";
    STATEFULSET: Statefulset = "statefulset";
    AUTOSCALER: Autoscaler = "autoscaler";
    INGRESS: Ingress = "ingress";
    NETWORK_POLICY: NetworkPolicy = "reach";
    STORAGE: Storage = "storage";
    CONFIG: Config = "configmap";
    JOB: Job = "job";
    /// What the Namespace and Application diagrams share.
    WORKLOAD_CARDS: WorkloadCards = "workload-cards";
    NAMESPACE: Namespace = "namespace";
    APPLICATION: Application = "application";
    RBAC: Rbac = "rights";
    SHOP: Shop = "shop";
    API_SERVER: ApiServer = "inside-apiserver";
    ETCD: Etcd = "inside-etcd";
    CONTROLLERS: Controllers = "inside-controllers";
    SCHEDULER: Scheduler = "inside-scheduler";
    CLOUD: Cloud = "inside-cloud";
    KUBELET: Kubelet = "inside-kubelet";
    KUBE_PROXY: KubeProxy = "inside-kube-proxy";
    REQUEST_PATH: RequestPath = "request-path";
    /// All other code. When it has loaded, every module has.
    REST: Rest = "rest";
}

#[cfg(test)]
mod tests {
    use serde::de::value::{Error, U8Deserializer, UnitDeserializer};

    use super::*;

    #[test]
    fn only_loaded_modules_run() {
        assert_eq!(JOB.run(|| 1), Some(1));

        set_loader(|module| module == marker::index("pod"));
        assert_eq!(POD.run(|| 1), Some(1));
        assert_eq!(JOB.run(|| 1), None);
    }

    #[test]
    fn a_value_needs_its_module_unless_it_is_absent() {
        set_loader(|module| module == marker::index("pod"));
        assert_eq!(Pod::read(U8Deserializer::<Error>::new(1)), Ok(1_u8));
        assert!(Job::read::<u8, _>(U8Deserializer::<Error>::new(1)).is_err());
        assert_eq!(Job::read_option::<u8, _>(UnitDeserializer::<Error>::new()), Ok(None));
    }
}
