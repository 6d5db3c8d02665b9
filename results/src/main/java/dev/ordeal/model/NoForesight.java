package dev.ordeal.model;

/** The answer of a model that does not implement {@code foresight}. */
@SuppressWarnings("deprecation")
final class NoForesight<S> implements Foresight<S> {}
