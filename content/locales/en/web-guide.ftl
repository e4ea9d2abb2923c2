# The guide for a first visit and the steps of a shared link.

guide-label = First steps
guide-read = Read the guide
guide-scene-chapter = Read the chapter
guide-start = Take the tour
guide-position = Step { $number } of { $count }
guide-skip = Skip the tour
guide-delete = Delete a Pod and watch Kubernetes replace it.
guide-following = The clock is paused. Press Next below the diagram to see what each component does about the deleted Pod.
guide-deleted = The ReplicaSet controller was one Pod short, so it created a replacement.
guide-scale = Ask for more replicas, and watch where the scheduler puts them.
guide-scaled = The clock slows down for a few seconds. Each new Pod is assigned to a node, starts and becomes ready.
guide-power-off = Now break something. What happens to the Pods on a node that loses power?
guide-powered-off = The clock speeds up. The node is marked NotReady after about 50 seconds. Five minutes later, its Pods are evicted and replaced on the other nodes.
guide-learn = Learn how it all works. The first lesson takes a few minutes.
guide-open-lessons = Open the lessons

guide-own-title = Your cluster from the guide
guide-back = Back to the chapter
guide-link-more = Later steps that aren't listed: { $count }
guide-replay = Replay the steps
