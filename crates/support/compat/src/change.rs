//! The changes that would cost an old submission its grade, or saved work an object.
//!
//! Every other correction applies to old runs too. A new variant needs a fixture from the previous
//! release, which `grading`'s tests require to lose its grade when the change applies to it.

use crate::Release;

/// Defines [`Change`], so that each variant is written once, with its release.
macro_rules! changes {
    ($($(#[$doc:meta])+ $name:ident since $release:ident,)+) => {
        /// A change in behavior that applies only to the commands of its release and later ones.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum Change {
            $($(#[$doc])+ $name,)+
        }

        impl Change {
            /// Every change.
            pub const ALL: &[Change] = &[$(Change::$name),+];

            /// Returns the first release with this change.
            pub const fn release(self) -> Release {
                match self {
                    $(Change::$name => Release::$release,)+
                }
            }
        }
    };
}

changes! {
    /// Checks compare values instead of spellings, inherited steps earn nothing, and an exam task is
    /// graded by its final state.
    GradingRules since R4,
    /// Kustomize refuses a file outside the kustomization, a wrong `apiVersion` and a resource that
    /// is listed twice.
    StrictKustomize since R4,
    /// Node.js programs and image builds run, instead of being guessed to work.
    RealPrograms since R4,

    /// A `ran` check looks at the commands that ran, instead of the typed text.
    RanChecks since R6,
    /// A command line that ends keeps the directory and variables that others have set meanwhile.
    OverlappingLines since R6,
    /// `kubectl drain` refuses `--delete-local-data`.
    DrainFlags since R6,
    /// `kubectl create pdb` accepts a set-based selector, so a second attempt finds the name taken.
    SetSelectors since R6,
    /// `etcdctl` and `etcdutl` refuse each other's flags.
    EtcdFlags since R6,
    /// Admission checks a CertificateSigningRequest's subject, and who approves and signs it.
    CertificateAdmission since R6,
    /// A resize can't remove resources, exceed a LimitRange or the node, or go below the memory in use.
    ResizeLimits since R6,
    /// A `fileKeyRef` needs its `emptyDir` volume and its file.
    EnvFiles since R6,
    /// The kubelet rejects a Pod with another `spec.os`.
    PodOs since R6,
    /// Provisioners refuse the access modes, volume modes and selectors that they don't support.
    ProvisionerLimits since R6,
    /// A deleted or recycled volume loses its files, and only some volumes can be recycled.
    VolumeReclaim since R6,
    /// A `local` volume is a directory of its node, which has to exist.
    LocalVolumes since R6,
    /// The `readOnly` of a volume's source applies to its mounts.
    ReadOnlySources since R6,
    /// A volume hides the image's programs and welcome page below its mount path.
    HiddenImageFiles since R6,
    /// A program fails without a capability that it needs.
    DroppedCapabilities since R6,
    /// A container's `command` can't start with a flag.
    FlagCommands since R6,
    /// A tag with an unknown variant, such as `nginx:1.27-small`, can't be pulled.
    ImageVariants since R6,
    /// A web server reads files as the user of its workers.
    WorkerPermissions since R6,
    /// MySQL and PostgreSQL refuse each other's SQL, unknown roles and duplicate users, and
    /// `createdb`, `createuser` and `dropdb` run their statements.
    StrictSql since R6,
    /// An interactive `mysql` or `psql` asks for its password and logs in before it reads a statement.
    DatabaseLogin since R6,

    /// A timeline's early entry waits for the manifests if it needs them. A run's first command
    /// decides whether this applies.
    EarlyTimeline since R7,
    /// The terminal has the command `problems`, so a line that calls it no longer fails.
    ProblemsCommand since R7,
    /// A volume's or node's disk can fill up, an image volume is pulled, and a volume's mode, driver
    /// and `fsGroup` policies apply.
    VolumeFields since R7,
    /// ingress-nginx is installed with its admission webhook, which rejects some Ingresses. For a
    /// scenario's add-on, the run's first command decides whether this applies.
    IngressWebhook since R7,
    /// Helm answers for well-known repositories and registries with stand-ins, instead of a download.
    StandInCharts since R7,
    /// Helm reads each object's metadata before it records a revision.
    HelmMetadata since R7,
    /// The API server refuses ambiguous IP addresses and CIDRs, a Pod's own `overhead`, invalid values
    /// in the fields of recent feature gates, and invalid conditions of a CertificateSigningRequest.
    StrictValidation since R7,
    /// kubectl's `certificate`, `create deployment`, `debug`, `expose` and `--force` send upstream's
    /// requests.
    KubectlRequests since R7,
    /// A node's requests aren't retried from a Pod, an egress policy applies to an API server on the
    /// Pod's node, and HTTPS needs the right certificate.
    StrictConnections since R7,
    /// `apk add` fails if it can't write its files, and so does a query operator in mongosh.
    ProgramErrors since R7,
    /// An image's digest has to be whole, and a registry on `localhost` has only what was pushed to it.
    ImageNames since R7,
    /// The terminal's package managers fail for a package whose program it lacks.
    TerminalPackages since R7,
}

const _: () = assert!(Change::ALL.len() <= u64::BITS as usize, "`Compat` has a bit per change");

impl Change {
    pub(crate) fn bit(self) -> u64 {
        1 << self as u32
    }
}
