package labkit.checker;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import labkit.checker.KeyOperation.Kind;
import labkit.checker.VersionFacts.Version;
import labkit.events.OperationText;
import org.jspecify.annotations.Nullable;

/** Explains that a version existed before any Put can have created it. */
record MissingCreator(Version version, VersionFacts facts) {

  /** What may have happened: the kind of fault, a sentence, and the operation in the sentence. */
  private record Suspicion(KeyViolationKind kind, String words, @Nullable KeyOperation operation) {}

  /** The first Put that can have created the version was called after the version existed. */
  Proof calledTooLate(KeyOperation earliestEvidence, KeyOperation late) {
    KeyOperation seen = version.seenBy;
    KeyOperation evidence = seen != null && seen.end() < late.call() ? seen : earliestEvidence;
    Suspicion suspicion = failedPut(evidence).orElse(new Suspicion(tooEarly(evidence), "", null));
    Proof proof = new Proof(suspicion.kind, evidence, late, seen, suspicion.operation);
    String why =
        "but no Put that could have created %s was called before %s"
            .formatted(versionAndValue(), proof.call(late));
    return say(proof, evidence, why, suspicion);
  }

  /** No Put that can have created the version had been called at all. */
  Proof notCalled(KeyOperation earliestEvidence, List<KeyOperation> whole) {
    KeyOperation evidence = version.seenBy != null ? version.seenBy : earliestEvidence;
    Suspicion suspicion =
        failedPut(evidence)
            .or(() -> foundLater(evidence, whole))
            .or(this::executedTwice)
            .or(() -> calledLater(evidence, whole))
            .orElseGet(() -> fromNowhere(evidence));
    Proof proof = new Proof(suspicion.kind, evidence, suspicion.operation);
    return say(proof, evidence, "but no Put could have created " + versionAndValue(), suspicion);
  }

  private String versionAndValue() {
    KeyOperation seen = version.seenBy;
    String value = seen == null ? "" : " with the value " + OperationText.quoted(seen.value());
    return "version %d%s".formatted(version.number, value);
  }

  private static Proof say(Proof proof, KeyOperation evidence, String why, Suspicion suspicion) {
    proof.lines.add("at %s %s,".formatted(proof.end(evidence), evidence.proof()));
    proof.lines.add(why);
    if (!suspicion.words.isEmpty()) {
      proof.lines.add(suspicion.words);
    }
    return proof.withOperations();
  }

  /** A refused Put that may have created the version all the same. */
  private Optional<Suspicion> failedPut(KeyOperation evidence) {
    String words = "a Put that would have created it returned ";
    return putsIn(facts.operations())
        .filter(_ -> evidence.kind() == Kind.GET_FOUND || evidence.kind() == Kind.PUT_STORED)
        .filter(put -> put.kind() == Kind.PUT_REFUSED || put.kind() == Kind.PUT_NO_KEY)
        .filter(put -> put.call() <= evidence.end() && version.hasValueOf(put))
        .findFirst()
        .map(put ->
            new Suspicion(KeyViolationKind.FAILED_PUT_TOOK_EFFECT, words + put.answer(), put));
  }

  /** A Get that shows that the refused Put, which the proof uses, was executed. */
  private static Optional<Suspicion> foundLater(KeyOperation evidence, List<KeyOperation> whole) {
    String words = "a Get later saw the value that this Put would have written";
    return evidence
        .effectIn(whole)
        .filter(_ -> evidence.kind() == Kind.PUT_REFUSED)
        .map(get -> new Suspicion(KeyViolationKind.FAILED_PUT_TOOK_EFFECT, words, get));
  }

  /** A Put for an earlier version with the value that was seen. */
  private Optional<Suspicion> executedTwice() {
    return facts.operations().stream()
        .filter(put -> put.kind() == Kind.PUT_STORED || put.kind() == Kind.PUT_MAYBE)
        .filter(put -> version.seenBy != null && version.hasValueOf(put))
        .filter(put -> put.version() < version.number - 1)
        .max(Comparator.comparingLong(KeyOperation::version))
        .map(put ->
            new Suspicion(
                KeyViolationKind.EXECUTED_TWICE,
                "a Put with version %d wrote that value, so it may have been executed twice"
                    .formatted(put.version()),
                put));
  }

  private Optional<Suspicion> calledLater(KeyOperation evidence, List<KeyOperation> whole) {
    return putsIn(whole)
        .filter(put -> put.call() > evidence.end() && version.hasValueOf(put))
        .findFirst()
        .map(put ->
            new Suspicion(tooEarly(evidence), "the matching Put was not called until later", put));
  }

  private Suspicion fromNowhere(KeyOperation evidence) {
    KeyViolationKind kind = tooEarly(evidence);
    if (evidence.kind() == Kind.GET_FOUND) {
      kind =
          version.seenBy != null
              ? KeyViolationKind.VALUE_FROM_NOWHERE
              : KeyViolationKind.VERSION_FROM_NOWHERE;
    }
    String words =
        putsIn(facts.operations()).findAny().isPresent()
            ? "every Put with version %d was rejected or wrote a different value"
            : "no Put with version %d had been called";
    return new Suspicion(kind, words.formatted(version.number - 1), null);
  }

  /** The Puts that ask to create the version. */
  private Stream<KeyOperation> putsIn(List<KeyOperation> history) {
    return history.stream().filter(put -> put.isPut() && put.version() == version.number - 1);
  }

  private static KeyViolationKind tooEarly(KeyOperation evidence) {
    return switch (evidence.kind()) {
      case GET_FOUND -> KeyViolationKind.READ_FROM_THE_FUTURE;
      case PUT_STORED -> KeyViolationKind.WRITES_OUT_OF_ORDER;
      case PUT_REFUSED ->
          evidence.version() == 1
              ? KeyViolationKind.SPURIOUS_ERR_VERSION
              : KeyViolationKind.ERR_VERSION_WITHOUT_KEY;
      default -> KeyViolationKind.SPURIOUS_ERR_MAYBE;
    };
  }
}
