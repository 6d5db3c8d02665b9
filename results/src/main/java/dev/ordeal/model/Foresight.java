package dev.ordeal.model;

/**
 * What a model can tell once it knows all that happened to an object.
 *
 * @deprecated use {@link StateReduction}
 */
@Deprecated
public interface Foresight<S> extends StateReduction<S> {

  /** Omits no action and merges no states. */
  static <S> Foresight<S> none() {
    return new NoForesight<>();
  }

  /** Returns whether an action with an unknown outcome may be needed, as {@link #relevant}. */
  default boolean helps(Action unknown) {
    return true;
  }

  /** Returns the part of a state that later results can depend on, as {@link #canonical}. */
  default Object essence(S state) {
    return state;
  }

  @Override
  default boolean relevant(Action unknown) {
    return helps(unknown);
  }

  @Override
  default Object canonical(S state) {
    return essence(state);
  }
}
