//! Serves container logs, with the kubelet's error messages when there are none.
//!
//! Upstream: `pkg/kubelet/kubelet_pods.go`.

use api::object::Key;

use crate::kubelet::Kubelet;
use runtime::LogOptions;
use runtime::log::Log;

impl Kubelet {
    /// Returns a container's log as `kubectl logs` prints it, or an error message.
    pub fn logs(
        &self,
        namespace: &str,
        pod: &str,
        container: &str,
        options: &LogOptions,
    ) -> Result<String, String> {
        Ok(self.log(namespace, pod, container, options)?.text(options))
    }

    /// Returns the log of the container instance that the options select, or an error message.
    pub fn log(
        &self,
        namespace: &str,
        pod: &str,
        container: &str,
        options: &LogOptions,
    ) -> Result<&Log, String> {
        let key = Key::new(namespace, pod);
        let worker = self.agent.uids.get(&key).and_then(|uid| self.agent.workers.get(uid));
        let Some(worker) = worker else { return Err(format!("pod {pod:?} not found")) };
        let Some(index) = worker.index_of(container) else {
            return Err(format!("container {container} is not valid for pod {pod}"));
        };

        let uid = &worker.pod.metadata.uid;
        let subject = format!("container {container:?} in pod {pod:?}");
        let slot = self.machine.pod(uid).and_then(|pod| pod.slots.get(index));

        if options.previous {
            let previous = slot.and_then(|slot| slot.previous.as_deref());
            return match previous {
                Some(previous) => Ok(&previous.log),
                None => Err(format!("previous terminated {subject} not found")),
            };
        }

        let record = &worker.containers[index];
        match slot.and_then(|slot| slot.current.as_deref()) {
            Some(container) => Ok(&container.log),
            None => {
                let why = match record.waiting.as_deref() {
                    Some((reason, _)) if reason == "ErrImagePull" => {
                        "trying and failing to pull image"
                    }
                    Some((reason, _)) if reason == "ImagePullBackOff" => {
                        "trying and failing to pull image"
                    }
                    Some((reason, _)) => reason.as_str(),
                    None if worker.init_count() > 0 => "PodInitializing",
                    None => "ContainerCreating",
                };
                Err(format!("{subject} is waiting to start: {why}"))
            }
        }
    }
}
