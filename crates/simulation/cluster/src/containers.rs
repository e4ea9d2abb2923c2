//! Drives a node's guest code, which keeps serving while the kubelet is stopped or restarts.

use client::Input;
use network::Segment;
use runtime::Machine;

use crate::Cluster;
use crate::process::{Body, Pid};
use crate::traffic::Socket;

impl Cluster {
    /// Delivers a segment to the container that owns a socket.
    pub(crate) fn deliver_segment(&mut self, socket: Socket, segment: &Segment) {
        if socket.pid == crate::terminal::TERMINAL_PID {
            return self.deliver_to_terminal(&|programs| programs.received(socket.id, segment));
        }

        let now = self.now;
        self.run_containers(socket.pid, &|machine| machine.received(socket.id, segment, now));
    }

    /// Handles an input for a kubelet that has stopped or restarted, if it concerns its containers.
    pub(crate) fn input_without_kubelet(&mut self, pid: Pid, input: &Input) {
        let now = self.now;
        match input {
            Input::Wake => self.run_containers(pid, &|_| {}),
            Input::Called(id, trace) => self.run_containers(pid, &|machine| {
                machine.called(*id, trace, now);
            }),
            _ => {}
        }
    }

    /// Returns whether a process is the kubelet of a powered-on node that has run guest code.
    pub(crate) fn hosts_code(&self, pid: Pid) -> bool {
        let process = &self.processes[pid];
        matches!(&process.body, Body::Kubelet(kubelet) if kubelet.runtime().has_run_code())
            && self.has_power(&process.node)
    }

    /// Calls `act` with the runtime of a node that hosts code, and sends what its containers wrote.
    fn run_containers(&mut self, pid: Pid, act: &dyn Fn(&mut Machine)) {
        if pid == crate::local_engine::PID {
            return self.run_local_containers(act);
        }
        if !self.hosts_code(pid) {
            return;
        }
        let process = &mut self.processes[pid];
        let Body::Kubelet(kubelet) = &mut process.body else { return };
        kubelet.share_disks(&mut self.disks);
        kubelet.share_quota(&mut self.quota);
        let machine = kubelet.containers_at(self.now);
        act(machine);

        if process.running {
            let epoch = process.epoch;
            return self.input(pid, epoch, Input::Wake);
        }

        let calls = std::mem::take(&mut machine.outgoing);
        let wake_time = machine.next_wake();
        self.schedule_calls(pid, calls);
        self.sync_disks(pid);
        self.wake_at(pid, wake_time);
    }
}
