package dev.ordeal.nemesis;

/**
 * The next step of a schedule. It inherits {@code Begin}, {@code End} and the other steps.
 *
 * @deprecated use {@link NemesisStep}
 */
@Deprecated
public sealed interface Turn extends NemesisStep
    permits NemesisStep.Begin,
        NemesisStep.Repeat,
        NemesisStep.End,
        NemesisStep.Later,
        NemesisStep.Done {}
