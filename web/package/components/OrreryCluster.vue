<!-- Slidev uses this component for each <orrery-cluster> in a deck. It renders that element, with a click for each further stage of its scene. -->
<script setup lang="ts">
import { useNav, useSlideContext } from "@slidev/client";
import { h, onMounted, onUnmounted, ref, useId, useSlots, watchEffect } from "vue";
import { type Figure, pressCount, pressesSoFar, showStage } from "../deck.js";

/** The attributes of the element. */
const props = defineProps<{
  src?: string;
  scene?: string | number;
  stages?: string;
  stage?: string;
  show?: string;
  theme?: "light" | "dark";
  bare?: boolean;
  live?: boolean;
  terminal?: boolean;
  timeline?: boolean;
  lesson?: boolean;
}>();

const { $clicksContext: clicks, $renderContext: context, $page: page, $nav: nav } = useSlideContext();
const { isPrintMode } = useNav();
const slots = useSlots();
const id = useId();

const figure = ref<Figure>();
const clickCount = ref(0);
/** The number of the slide's clicks that come before the figure's. */
let clicksBefore = 0;

/** Returns whether this is the slide that is being presented. The overview and the export have other copies of it. */
const isCurrent = () => ["slide", "presenter"].includes(context.value) && page.value === nav.value.currentSlideNo;

function registerClicks() {
  // An exported slide has the figure's picture, which each click would repeat on another page.
  if (!figure.value || isPrintMode.value || pressCount(figure.value) === clickCount.value) return;
  clickCount.value = pressCount(figure.value);
  clicks.register(id, { delta: clickCount.value, max: clicksBefore + clickCount.value });
}

/** Goes to the click of a stage that was chosen with the figure's own buttons. */
function followFigure() {
  if (figure.value && clickCount.value > 0 && isCurrent()) clicks.current = clicksBefore + pressesSoFar(figure.value);
}

onMounted(() => {
  clicksBefore = clicks.currentOffset;
  registerClicks();
  figure.value?.addEventListener("stages", registerClicks);
  figure.value?.addEventListener("stage", followFigure);
});
onUnmounted(() => clicks.unregister(id));

watchEffect(
  () => {
    const isShown = isCurrent() || context.value === "previewNext";
    if (figure.value && isShown && !isPrintMode.value) showStage(figure.value, Math.min(clicks.current - clicksBefore, clickCount.value));
  },
  { flush: "post" },
);

/** A template would take the element's name for this component. The `^` makes Vue set an attribute instead of a property. */
function renderElement() {
  const given = Object.entries({ ...props, deck: true }).filter(([, value]) => value !== undefined && value !== false);
  const attributes = Object.fromEntries(given.map(([name, value]) => [`^${name}`, value === true ? "" : value]));
  const content = customElements.get("orrery-cluster") ? slots.default?.() : "Can't load orrery/embed/orrery.js. Publish the deck's whole folder.";
  return h("orrery-cluster", { ...attributes, ref: figure }, content);
}
</script>

<template>
  <component :is="renderElement()" />
</template>
