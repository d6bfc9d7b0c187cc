package labkit.explain.code;

/** A {@link Step}, which other packages can only hand back as part of a {@link Symptom}. */
public final class Anchor {

  final Step step;

  Anchor(Step step) {
    this.step = step;
  }
}
