//! Decides which scene a heading is about.
//!
//! A wrong scene is worse than none, so an everyday word such as "service" selects its scene only if
//! all the words around it are known to leave its meaning alone.

use base::BTreeSet;
use protocol::{SCENES, SceneAddress};

use super::vocabulary::{
    ASPECTS, COMPARISONS, CONJUNCTIONS, FILLERS, KUBERNETES, OTHER_SUBJECTS, OTHER_SYSTEMS,
    STRUCTURE, SUBTOPICS, TOPICS, VERBS,
};

/// The index of the scene that shows the whole cluster.
pub(super) const CLUSTER: usize = 0;
/// The most words in a phrase of the vocabulary.
const PHRASE_WORDS_MAX: usize = 4;
/// A longer heading is a sentence.
const WORDS_MAX: usize = 24;

/// What separates a subject from its label or its description.
const SEPARATORS: [&str; 10] = [" - ", " -- ", "(", ")", "–", "—", "|", "→", " is ", " are "];

/// A heading above the one in question.
pub(super) struct Parent<'a> {
    pub title: &'a str,
    pub scene: Option<usize>,
}

/// What a word or a phrase of a heading means.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Meaning {
    /// See [`super::vocabulary::Topic`] for these four, which hold the index of a scene.
    Name(usize),
    Term(usize),
    Detail(usize),
    Companion(usize),
    /// The index of a scene, and those of some of its steps.
    Steps(usize, &'static [usize]),
    Structure,
    Kubernetes,
    Conjunction,
    Comparison,
    Filler,
    Aspect,
    Verb,
    OtherSubject,
    OtherSystem,
}

/// A word or a phrase of a heading, with all its meanings. An unknown word has none.
struct Phrase(Vec<Meaning>);

/// Matches headings against the vocabulary.
pub(super) struct Matcher {
    /// The meanings of each phrase, by its letters.
    meanings: base::BTreeMap<String, Vec<Meaning>>,
}

impl Matcher {
    pub fn new() -> Matcher {
        let mut lists = vec![
            (STRUCTURE, Meaning::Structure),
            (KUBERNETES, Meaning::Kubernetes),
            (CONJUNCTIONS, Meaning::Conjunction),
            (COMPARISONS, Meaning::Comparison),
            (FILLERS, Meaning::Filler),
            (ASPECTS, Meaning::Aspect),
            (VERBS, Meaning::Verb),
            (OTHER_SUBJECTS, Meaning::OtherSubject),
            (OTHER_SYSTEMS, Meaning::OtherSystem),
        ];
        for (scene, topic) in TOPICS.iter().enumerate() {
            debug_assert_eq!(topic.scene, SCENES[scene]);
            lists.extend([
                (topic.names, Meaning::Name(scene)),
                (topic.terms, Meaning::Term(scene)),
                (topic.details, Meaning::Detail(scene)),
                (topic.companions, Meaning::Companion(scene)),
            ]);
        }
        for &(name, list, steps) in SUBTOPICS {
            let scene = SceneAddress::find(name).expect("a subtopic names a built-in scene");
            lists.push((list, Meaning::Steps(scene, steps)));
        }

        let mut meanings = base::BTreeMap::<String, Vec<Meaning>>::new();
        for (list, meaning) in lists {
            for phrase in list.split_whitespace() {
                meanings.entry(phrase.replace('-', "")).or_default().push(meaning);
            }
        }
        Matcher { meanings }
    }

    /// Returns the scene of a heading. `parents` are the headings above it, from the outermost.
    pub fn scene(&self, title: &str, parents: &[Parent<'_>]) -> Option<usize> {
        let whole = self.phrases(title);
        if whole.len() > WORDS_MAX || has_other_subject(&whole) {
            return None;
        }

        let context = self.context(&whole, parents);
        let scene = if context.is_in_controller_manager() && names_controller(title) {
            context.parent_scene
        } else if has(&whole, Meaning::Comparison) {
            context.subject(&whole)
        } else if whole.iter().any(|phrase| phrase.scene().is_some()) {
            context
                .subject(&whole)
                .or_else(|| self.subject_of_parts(title, &context))
                .or_else(|| self.scene_after_purpose(title, parents))
                .or_else(|| context.accompanied_parent(&whole))
        } else {
            context.implied_subject(&whole)
        };

        // Only a name that means nothing else survives in a text about another system.
        scene.filter(|scene| !context.is_other_system || has(&whole, Meaning::Name(*scene)))
    }

    /// Reads a heading that gives a purpose and then its means, such as "Running Pods: Deployments".
    fn scene_after_purpose(&self, title: &str, parents: &[Parent<'_>]) -> Option<usize> {
        let (purpose, means) = title.rsplit_once(':')?;
        let phrases = self.phrases(purpose);
        let is_purpose = purpose.split_whitespace().any(|word| word.ends_with("ing"))
            && phrases
                .iter()
                .filter_map(Phrase::scene)
                .any(|it| matches!(SCENES[it], "pod" | "containers"))
            && !has(&phrases, Meaning::OtherSubject)
            && !has(&phrases, Meaning::OtherSystem);
        self.scene(means, parents).filter(|scene| is_purpose && *scene != CLUSTER)
    }

    /// Returns the steps of its scene that a heading is about, unless it's about the whole scene.
    pub fn steps(&self, title: &str, scene: usize) -> Option<Vec<usize>> {
        let phrases = self.phrases(title);
        let subtopics = phrases.iter().filter_map(|phrase| phrase.steps(scene));
        let steps: BTreeSet<usize> = subtopics.flatten().copied().collect();

        // "Deployment rollbacks" is about a part, but "Jobs and CronJobs" is about everything.
        let is_list = has(&phrases, Meaning::Conjunction) || has(&phrases, Meaning::Comparison);
        let is_whole =
            |phrase: &Phrase| phrase.scene() == Some(scene) && phrase.steps(scene).is_none();
        if steps.is_empty() || is_list && phrases.iter().any(is_whole) {
            return None;
        }
        Some(steps.into_iter().collect())
    }

    /// Returns whether a heading mentions no topic, operation or system that the vocabulary has.
    pub fn has_no_topic(&self, title: &str) -> bool {
        let phrases = self.phrases(title);
        phrases.iter().all(|phrase| phrase.scene().is_none())
            && !has(&phrases, Meaning::OtherSubject)
            && !has(&phrases, Meaning::OtherSystem)
    }

    /// Returns whether a heading, such as "Components", announces a structure without saying whose.
    pub fn is_structure(&self, title: &str) -> bool {
        let phrases = self.phrases(title);
        has(&phrases, Meaning::Structure) && phrases.iter().all(Phrase::is_neutral)
    }

    fn context(&self, heading: &[Phrase], parents: &[Parent<'_>]) -> Context {
        let parent = parents.last();
        let is_general = |parent: &Parent<'_>| {
            let phrases = self.phrases(parent.title);
            parent.scene.is_none_or(|scene| scene == CLUSTER)
                && phrases.iter().all(Phrase::is_neutral)
        };

        // The nearest heading that names a system decides.
        let system = |phrases: &[Phrase]| {
            [Meaning::Kubernetes, Meaning::OtherSystem].into_iter().find(|it| has(phrases, *it))
        };
        let of_parents = || parents.iter().rev().find_map(|it| system(&self.phrases(it.title)));

        Context {
            parent_scene: parent.and_then(|parent| parent.scene),
            is_general: parents.iter().all(is_general),
            is_other_system: system(heading).or_else(of_parents) == Some(Meaning::OtherSystem),
        }
    }

    /// Reads a heading with a label or a description, such as "Pods: the smallest unit".
    fn subject_of_parts(&self, title: &str, context: &Context) -> Option<usize> {
        let title = SEPARATORS.iter().fold(title.to_lowercase(), |text, it| text.replace(it, ":"));
        let parts = title.split(':').map(|part| self.phrases(part));
        let parts: Vec<Vec<Phrase>> = parts.collect();
        let index = parts.iter().position(|part| part.iter().any(|it| it.scene().is_some()))?;
        let first = context.subject(&parts[index])?;

        // After an unknown label, a word such as "nodes" only says where that label's subject is.
        let is_detail = parts[index].iter().any(|it| it.0.contains(&Meaning::Detail(first)));
        if is_detail && !parts[..index].iter().flatten().all(Phrase::is_neutral) {
            return None;
        }

        // A description may mention other topics, but after "Node" they are more likely the subject.
        let is_unclear = |part: &Vec<Phrase>| {
            let names_other = part.iter().filter_map(Phrase::scene).any(|scene| scene != CLUSTER);
            names_other && context.subject(part).is_none()
        };
        let rest = &parts[index + 1..];
        if first == CLUSTER && rest.iter().any(is_unclear) {
            return None;
        }

        let mut others = rest.iter().filter_map(|part| context.subject(part));
        match others.find(|other| ![first, CLUSTER].contains(other)) {
            None => Some(first),
            Some(component) => (first == CLUSTER && is_component(component)).then_some(component),
        }
    }

    /// Splits a text into the longest phrases that the vocabulary has, without its numbers.
    fn phrases(&self, text: &str) -> Vec<Phrase> {
        let text = text.to_lowercase().replace(['&', ',', '/', '+'], " and ");
        let words = text.split(|c: char| !c.is_alphanumeric());
        let mut words: Vec<&str> =
            words.filter(|word| word.contains(char::is_alphabetic)).collect();

        // A letter can number a heading too.
        if words.first().is_some_and(|word| word.len() == 1) {
            words.remove(0);
        }

        let mut phrases = Vec::new();
        let mut rest = &words[..];
        while !rest.is_empty() {
            let known = |count| Some((count, self.look_up(&rest.get(..count)?.concat())?));
            let (count, meanings) =
                (1..=PHRASE_WORDS_MAX).rev().find_map(known).unwrap_or((1, &[]));
            phrases.push(Phrase(meanings.to_vec()));
            rest = &rest[count..];
        }
        phrases
    }

    fn look_up(&self, letters: &str) -> Option<&[Meaning]> {
        let forms = [Some(letters), letters.strip_suffix('s'), letters.strip_suffix("es")];
        forms.into_iter().flatten().find_map(|form| self.meanings.get(form)).map(Vec::as_slice)
    }
}

/// What the headings above one say about it.
struct Context {
    parent_scene: Option<usize>,
    /// Whether they name no subject other than Kubernetes.
    is_general: bool,
    is_other_system: bool,
}

impl Context {
    fn is_in_controller_manager(&self) -> bool {
        self.parent_scene.is_some_and(|scene| SCENES[scene] == "controller-manager")
    }

    /// Returns the one topic that these phrases are about.
    fn subject(&self, phrases: &[Phrase]) -> Option<usize> {
        let mut scenes: BTreeSet<usize> = phrases.iter().filter_map(Phrase::scene).collect();
        let is_comparison = has(phrases, Meaning::Comparison);
        let is_list = is_comparison || has(phrases, Meaning::Conjunction);

        // The second lecture's topics are aspects of the first's. "NodePort Services" is about the
        // narrower one, and "Services and NodePorts" about the wider one.
        if scenes.iter().any(|scene| protocol::LECTURES[1].contains(scene)) {
            let fitting =
                scenes.iter().copied().filter(|scene| phrases.iter().all(|it| it.fits(*scene)));
            let chosen = if is_list { fitting.min() } else { fitting.max() };
            scenes.retain(|scene| chosen.is_none_or(|chosen| chosen == *scene));
        }

        // "How the kubelet runs Pods" is about the kubelet, but "kubelet and Pods" is about both.
        let is_named = |scene: &usize| has(phrases, Meaning::Name(*scene));
        let is_subject = |scene: &usize| *scene != CLUSTER && is_named(scene);
        if !is_list && scenes.iter().any(is_subject) {
            scenes.retain(is_subject);
        } else if !is_list && scenes.iter().copied().any(is_component) {
            scenes.remove(&CLUSTER);
        }

        if scenes.len() > 1 {
            return None;
        }
        let scene = scenes.pop_first()?;
        if is_named(&scene) && !is_comparison {
            return Some(scene);
        }

        let is_in_other_topic = self.parent_scene.is_some_and(|parent| {
            ![scene, CLUSTER].contains(&parent)
                && (SCENES[parent], SCENES[scene]) != ("service", "service-types")
        });
        let is_detail = !has(phrases, Meaning::Term(scene));
        // "Running Pods" is about Pods, but "Pod running" is a step of some other story.
        let is_state = phrases.last().is_some_and(|last| last.0 == [Meaning::Verb]);
        let is_clear = !is_state && phrases.iter().all(|phrase| phrase.fits(scene));
        (is_clear && !(is_detail && is_in_other_topic)).then_some(scene)
    }

    /// Returns the parent's topic, if the heading only accompanies it, as "Containers" does below "Pods".
    fn accompanied_parent(&self, phrases: &[Phrase]) -> Option<usize> {
        let scene = self.parent_scene?;
        let fits = phrases.iter().all(|phrase| phrase.fits(scene));
        (fits && has(phrases, Meaning::Companion(scene))).then_some(scene)
    }

    /// Returns the topic of a heading that names none, such as "Architecture" or "How it works".
    fn implied_subject(&self, phrases: &[Phrase]) -> Option<usize> {
        let names_kubernetes = has(phrases, Meaning::Kubernetes);
        if has(phrases, Meaning::Structure) && phrases.iter().all(|phrase| phrase.fits(CLUSTER)) {
            let is_cluster = names_kubernetes || self.is_general;
            return if is_cluster { Some(CLUSTER) } else { self.parent_scene };
        }

        if names_kubernetes {
            return None;
        }
        let scene = self.parent_scene?;
        let continues = has(phrases, Meaning::Aspect) || has(phrases, Meaning::Companion(scene));
        (continues && phrases.iter().all(|phrase| phrase.fits(scene))).then_some(scene)
    }
}

impl Phrase {
    /// Returns the scene that it names.
    fn scene(&self) -> Option<usize> {
        self.0.iter().find_map(|meaning| match meaning {
            Meaning::Name(scene) | Meaning::Term(scene) | Meaning::Detail(scene) => Some(*scene),
            _ => None,
        })
    }

    /// Returns the steps of this scene that it names.
    fn steps(&self, scene: usize) -> Option<&'static [usize]> {
        self.0.iter().find_map(|meaning| match *meaning {
            Meaning::Steps(own, steps) if own == scene => Some(steps),
            _ => None,
        })
    }

    /// Returns whether it names no subject other than Kubernetes.
    fn is_neutral(&self) -> bool {
        use Meaning::{Aspect, Conjunction, Filler, Kubernetes, Structure};

        self.0.iter().any(|it| matches!(it, Aspect | Conjunction | Filler | Kubernetes | Structure))
    }

    /// Returns whether a heading that has it can still be about this scene.
    fn fits(&self, scene: usize) -> bool {
        self.0.iter().any(|meaning| match *meaning {
            Meaning::Name(own) | Meaning::Term(own) | Meaning::Detail(own) => {
                own == scene || own == CLUSTER && is_component(scene)
            }
            Meaning::Companion(own) | Meaning::Steps(own, _) => own == scene,
            // "Service architecture" and "Deployment architecture" describe an application.
            Meaning::Structure => !matches!(SCENES[scene], "service" | "deployment"),
            Meaning::Verb => scene != CLUSTER,
            Meaning::Kubernetes | Meaning::Conjunction | Meaning::Filler | Meaning::Aspect => true,
            Meaning::Comparison => true,
            Meaning::OtherSubject | Meaning::OtherSystem => false,
        })
    }
}

/// Returns whether a heading names one of the many controllers, such as "Node controller".
fn names_controller(title: &str) -> bool {
    let title = title.to_lowercase();
    let is_built_in =
        !["cloud", "ingress", "admission", "custom"].iter().any(|it| title.contains(it));
    is_built_in && title.trim_end_matches([':', 's']).ends_with("controller")
}

/// Returns whether a word turns a heading to another subject. Beside "RBAC", "authorization" doesn't.
fn has_other_subject(phrases: &[Phrase]) -> bool {
    let mut others = phrases.iter().filter(|phrase| phrase.0.contains(&Meaning::OtherSubject));
    others.any(|other| !phrases.iter().filter_map(Phrase::scene).any(|scene| other.fits(scene)))
}

fn has(phrases: &[Phrase], meaning: Meaning) -> bool {
    phrases.iter().any(|phrase| phrase.0.contains(&meaning))
}

/// Returns whether a scene shows one of the cluster's components.
pub(super) fn is_component(scene: usize) -> bool {
    protocol::COMPONENT_SCENES.contains(&scene)
}
