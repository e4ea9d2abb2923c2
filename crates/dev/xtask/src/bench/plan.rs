//! The benchmarks of a comparison, and the sizes at which they run.

use super::options::Options;
use super::report::Platform;
use super::workload::Workload;

/// The cluster sizes as (nodes, Pods).
const SIZES: [(usize, usize); 5] =
    [(10, 100), (50, 1_000), (500, 5_000), (1_000, 30_000), (5_000, 150_000)];

/// Each benchmark and workload, with its default smallest and largest number of Pods.
const SCALED: [(Benchmark, Workload, usize, usize); 10] = [
    (Benchmark::Startup, Workload::Plain, 100, 30_000),
    (Benchmark::Rollout, Workload::Plain, 100, 5_000),
    (Benchmark::NodeLoss, Workload::Plain, 1_000, 5_000),
    (Benchmark::Idle, Workload::Plain, 1_000, 5_000),
    (Benchmark::LongIdle, Workload::Plain, 5_000, 5_000),
    (Benchmark::Seek, Workload::Plain, 1_000, 1_000),
    (Benchmark::Startup, Workload::Mixed, 1_000, 1_000),
    (Benchmark::Rollout, Workload::Mixed, 1_000, 1_000),
    (Benchmark::NodeLoss, Workload::Mixed, 1_000, 1_000),
    (Benchmark::Idle, Workload::Mixed, 1_000, 1_000),
];

/// The benchmarks that have one size, with their nodes and Pods.
const FIXED: [(Benchmark, Workload, usize, usize); 2] =
    [(Benchmark::Traffic, Workload::Plain, 3, 10), (Benchmark::Resilience, Workload::Mixed, 3, 8)];

/// The default CPU slowdowns of the benchmarks that use the whole page.
const SLOWDOWNS: [u32; 2] = [1, 4];

/// What is measured.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Benchmark {
    /// Starting all Pods. With the plain workload, also the peak memory.
    Startup,
    /// A rolling restart of every Deployment.
    Rollout,
    /// Replacing the Pods of a tenth of the nodes.
    NodeLoss,
    /// A cluster in which nothing changes.
    Idle,
    /// The same for a fixed four hours, in which the Events of startup expire.
    LongIdle,
    /// Seeking to moments of a run with a rollout.
    Seek,
    /// Requests through a Service.
    Traffic,
    /// The resilience test of one application.
    Resilience,
    /// A visit with an empty profile, from a local server.
    FirstVisit,
    /// A visit with an empty profile, at 1.6 Mbit/s.
    SlowVisit,
    /// A visit with a profile that has stored the page.
    RepeatVisit,
    /// Opening a lesson's link.
    Lesson,
    /// Restoring a run of 45 minutes with traffic.
    Reload,
    /// Opening an article with ten live figures.
    Figures,
    /// Grading 30 submissions.
    Grading,
    /// The frame rate during a rolling restart.
    Frames,
    /// The same in the Deployment diagram, with the Manifest pane open if the build has one.
    ManifestFrames,
    /// The time from a key to its picture, during a rolling restart.
    Typing,
    /// A first visit at 1.6 Mbit/s, until a scene's handle works. Without scenes, until a command does.
    SlowScene,
    /// The same visit, until the scene's picture appears. Without stills, [`Benchmark::SlowScene`].
    SlowPicture,
    /// Like [`Benchmark::SlowPicture`], for a chapter of the guide.
    SlowChapter,
    /// Like [`Benchmark::SlowPicture`], for a lesson's text.
    SlowLesson,
    /// Going to the next scene. Without scenes, opening a lesson.
    NextScene,
    /// The frame rate of the busiest scenes. Without scenes, that of [`Benchmark::Frames`].
    SceneFrames,
    /// A first visit to the guide's story at 1.6 Mbit/s, until its picture appears and until its first
    /// handle works. Without the story, [`Benchmark::SlowChapter`] and [`Benchmark::SlowScene`].
    SlowStory,
    /// The frame rate of the story's last goal. Without the story, [`Benchmark::SceneFrames`].
    StoryFrames,
}

impl Benchmark {
    /// Every benchmark with its name.
    pub const ALL: [(&str, Benchmark); 26] = [
        ("startup", Benchmark::Startup),
        ("rollout", Benchmark::Rollout),
        ("node-loss", Benchmark::NodeLoss),
        ("idle", Benchmark::Idle),
        ("long-idle", Benchmark::LongIdle),
        ("seek", Benchmark::Seek),
        ("traffic", Benchmark::Traffic),
        ("resilience", Benchmark::Resilience),
        ("first-visit", Benchmark::FirstVisit),
        ("slow-visit", Benchmark::SlowVisit),
        ("repeat-visit", Benchmark::RepeatVisit),
        ("lesson", Benchmark::Lesson),
        ("reload", Benchmark::Reload),
        ("figures", Benchmark::Figures),
        ("grading", Benchmark::Grading),
        ("frames", Benchmark::Frames),
        ("manifest-frames", Benchmark::ManifestFrames),
        ("typing", Benchmark::Typing),
        ("slow-scene", Benchmark::SlowScene),
        ("slow-picture", Benchmark::SlowPicture),
        ("slow-chapter", Benchmark::SlowChapter),
        ("slow-lesson", Benchmark::SlowLesson),
        ("next-scene", Benchmark::NextScene),
        ("scene-frames", Benchmark::SceneFrames),
        ("slow-story", Benchmark::SlowStory),
        ("story-frames", Benchmark::StoryFrames),
    ];

    /// The group `waits`: what a visitor or a teacher waits for.
    pub const WAITS: [Benchmark; 7] = [
        Benchmark::FirstVisit,
        Benchmark::SlowVisit,
        Benchmark::RepeatVisit,
        Benchmark::Lesson,
        Benchmark::Reload,
        Benchmark::Figures,
        Benchmark::Grading,
    ];

    /// The group `scenes`: the lecture and the guide.
    pub const SCENES: [Benchmark; 8] = [
        Benchmark::SlowScene,
        Benchmark::SlowPicture,
        Benchmark::SlowChapter,
        Benchmark::SlowLesson,
        Benchmark::NextScene,
        Benchmark::SceneFrames,
        Benchmark::SlowStory,
        Benchmark::StoryFrames,
    ];

    /// Returns whether it uses the whole page in Chromium, instead of only the worker.
    pub fn uses_page(self) -> bool {
        matches!(self, Benchmark::Frames | Benchmark::ManifestFrames | Benchmark::Typing)
            || Benchmark::WAITS.contains(&self)
            || Benchmark::SCENES.contains(&self)
    }

    /// Returns the name that `--only` takes.
    pub fn name(self) -> &'static str {
        Benchmark::ALL[self as usize].0
    }
}

/// One benchmark at one size.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Case {
    /// What is measured.
    pub benchmark: Benchmark,
    /// What the cluster runs.
    pub workload: Workload,
    /// The number of nodes.
    pub nodes: usize,
    /// The number of Pods.
    pub pods: usize,
    /// The factor by which Chromium slows the page's main thread.
    pub slowdown: u32,
}

impl Case {
    /// Returns whether the platform can run this case.
    pub fn runs_on(&self, platform: Platform) -> bool {
        match (platform, self.benchmark) {
            (Platform::Chromium, _) => true,
            (Platform::Native, Benchmark::Grading) => self.slowdown == 1,
            (Platform::Native, benchmark) => benchmark != Benchmark::Seek && !benchmark.uses_page(),
        }
    }

    /// Returns the workload as one YAML stream.
    pub fn manifests(&self) -> String {
        // An application's manifest has its own separators.
        let separator = if self.workload == Workload::Plain { "---\n" } else { "" };
        self.workload.manifests(self.pods).join(separator)
    }
}

/// Returns the cases that the options select.
pub fn cases(options: &Options) -> Vec<Case> {
    let scaled = SCALED.into_iter().flat_map(|(benchmark, workload, min, max)| {
        let max = options.max_pods.unwrap_or(max.max(options.min_pods.unwrap_or(0)));
        let min = options.min_pods.unwrap_or(min.min(max));
        let sizes = SIZES.into_iter().filter(move |(_, pods)| (min..=max).contains(pods));
        sizes.map(move |(nodes, pods)| (benchmark, workload, nodes, pods))
    });

    let slowdowns = options.slowdown.map_or(SLOWDOWNS.to_vec(), |slowdown| vec![slowdown.get()]);
    let page_cases = slowdowns.into_iter().flat_map(|slowdown| {
        let workload = Workload::Plain;
        let frames =
            Case { benchmark: Benchmark::Frames, workload, nodes: 20, pods: 1_000, slowdown };
        let typing = Case { benchmark: Benchmark::Typing, nodes: 100, pods: 5_000, ..frames };
        // A wait or a scene brings its own cluster, so it has no size.
        let waits = Benchmark::WAITS.into_iter().chain(Benchmark::SCENES);
        waits.map(move |benchmark| Case { benchmark, nodes: 0, pods: 0, ..frames }).chain([
            frames,
            Case { benchmark: Benchmark::ManifestFrames, ..frames },
            typing,
        ])
    });

    scaled
        .chain(FIXED)
        .map(|(benchmark, workload, nodes, pods)| Case {
            benchmark,
            workload,
            nodes,
            pods,
            slowdown: 1,
        })
        .chain(page_cases)
        .filter(|case| options.only.is_empty() || options.only.contains(&case.benchmark))
        .filter(|case| options.workload.is_none_or(|workload| workload == case.workload))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[track_caller]
    fn check(min_pods: Option<usize>, max_pods: Option<usize>, expected: &[usize]) {
        let (only, workload) = (vec![Benchmark::NodeLoss], Some(Workload::Plain));
        let options = Options { only, workload, min_pods, max_pods, ..Options::default() };
        let sizes: Vec<usize> = cases(&options).iter().map(|case| case.pods).collect();
        assert_eq!(sizes, expected);
    }

    #[test]
    fn size_options_replace_the_default_range() {
        check(None, None, &[1_000, 5_000]);
        check(None, Some(150_000), &[1_000, 5_000, 30_000, 150_000]);
        check(None, Some(100), &[100]);
        check(Some(150_000), None, &[150_000]);
        check(Some(5_000), Some(1_000), &[]);
    }

    #[test]
    fn names_are_in_declaration_order() {
        assert!(Benchmark::ALL.iter().all(|(name, benchmark)| benchmark.name() == *name));
        assert!(Workload::ALL.iter().all(|(name, workload)| workload.name() == *name));
    }
}
