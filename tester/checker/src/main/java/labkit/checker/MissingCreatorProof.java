package labkit.checker;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import labkit.checker.KeyOperation.Kind;
import labkit.checker.VersionFacts.Version;
import labkit.events.OperationText;
import org.jspecify.annotations.Nullable;

/**
 * Explains that a version of a key existed before any Put could have created it. The evidence is
 * the operation whose reply proves that the version existed, and {@code version.seenBy} is a Get
 * that returned it, if any did. A stamp is the sequence number of a call or return.
 */
record MissingCreatorProof(Version version, VersionFacts facts) {

  /** A guess at what went wrong, with a hint for the student and the operation that it mentions. */
  private record Suspicion(KeyViolationKind kind, String hint, @Nullable KeyOperation operation) {}

  /** The proof when the first Put that could have created the version was called too late. */
  Proof calledTooLate(KeyOperation earliestEvidence, KeyOperation latePut) {
    KeyOperation reader = version.seenBy;
    KeyOperation evidence =
        reader != null && reader.returnStamp() < latePut.callStamp() ? reader : earliestEvidence;
    Suspicion suspicion =
        suspectOtherRejectedPut(evidence)
            .orElse(new Suspicion(kindForPrematureReply(evidence), "", null));
    Proof proof = new Proof(suspicion.kind, evidence, latePut, reader, suspicion.operation);
    String why =
        "but no Put that could have created %s was called before %s"
            .formatted(versionAndValue(), proof.callTime(latePut));
    return buildProof(proof, evidence, why, suspicion);
  }

  /** The proof when no Put in {@link #facts}, a prefix of the history, could have created it. */
  Proof noPossibleCreator(KeyOperation earliestEvidence, List<KeyOperation> fullHistory) {
    KeyOperation evidence = version.seenBy != null ? version.seenBy : earliestEvidence;
    Suspicion suspicion =
        suspectOtherRejectedPut(evidence)
            .or(() -> suspectEvidencePutTookEffect(evidence, fullHistory))
            .or(this::suspectDoubleExecution)
            .or(() -> suspectLaterPut(evidence, fullHistory))
            .orElseGet(() -> defaultSuspicion(evidence));
    Proof proof = new Proof(suspicion.kind, evidence, suspicion.operation);
    return buildProof(
        proof,
        evidence,
        "but according to the replies, no Put had created " + versionAndValue(),
        suspicion);
  }

  private String versionAndValue() {
    KeyOperation reader = version.seenBy;
    String value = reader == null ? "" : " with the value " + OperationText.quoted(reader.value());
    return "version %d%s".formatted(version.number, value);
  }

  private static Proof buildProof(
      Proof proof, KeyOperation evidence, String why, Suspicion suspicion) {
    String fact = "at %s %s,".formatted(proof.returnTime(evidence), evidence.describeEvidence());
    proof.lines.addAll(List.of(fact, why));
    proof.argument.add(fact + " " + why);
    if (!suspicion.hint.isEmpty()) {
      proof.say(suspicion.hint);
    }
    return proof.appendOperations();
  }

  /** If the evidence succeeded, looks for a rejected Put that may have created the version. */
  private Optional<Suspicion> suspectOtherRejectedPut(KeyOperation evidence) {
    String hint = "a Put that would have created it returned ";
    return putsRequiringPreviousVersion(facts.operations())
        .filter(_ -> evidence.kind() == Kind.GET_FOUND || evidence.kind() == Kind.PUT_STORED)
        .filter(put -> put.kind() == Kind.PUT_REJECTED || put.kind() == Kind.PUT_NO_KEY)
        .filter(put -> put.callStamp() <= evidence.returnStamp() && version.matchesValueOf(put))
        .findFirst()
        .map(put ->
            new Suspicion(
                KeyViolationKind.FAILED_PUT_TOOK_EFFECT, hint + put.describeResult(), put));
  }

  /** If the evidence is a rejected Put, looks for a Get that saw the Put's value. */
  private static Optional<Suspicion> suspectEvidencePutTookEffect(
      KeyOperation evidence, List<KeyOperation> fullHistory) {
    String hint = "a Get later saw the value that this Put would have written";
    return evidence
        .findGetThatSawEffect(fullHistory)
        .filter(_ -> evidence.kind() == Kind.PUT_REJECTED)
        .map(get -> new Suspicion(KeyViolationKind.FAILED_PUT_TOOK_EFFECT, hint, get));
  }

  /** Looks for a Put that wrote the observed value at an earlier version. */
  private Optional<Suspicion> suspectDoubleExecution() {
    return facts.operations().stream()
        .filter(put -> put.kind() == Kind.PUT_STORED || put.kind() == Kind.PUT_MAYBE)
        .filter(put -> version.seenBy != null && version.matchesValueOf(put))
        .filter(put -> put.version() < version.number - 1)
        .max(Comparator.comparingLong(KeyOperation::version))
        .map(put ->
            new Suspicion(
                KeyViolationKind.EXECUTED_TWICE,
                "a Put with version %d wrote that value, so it may have been executed twice"
                    .formatted(put.version()),
                put));
  }

  private Optional<Suspicion> suspectLaterPut(
      KeyOperation evidence, List<KeyOperation> fullHistory) {
    String hint = "the matching Put was not called until later";
    return putsRequiringPreviousVersion(fullHistory)
        .filter(put -> put.callStamp() > evidence.returnStamp() && version.matchesValueOf(put))
        .findFirst()
        .map(put -> new Suspicion(kindForPrematureReply(evidence), hint, put));
  }

  /** The fallback when no operation hints at where the version came from. */
  private Suspicion defaultSuspicion(KeyOperation evidence) {
    KeyViolationKind kind = kindForPrematureReply(evidence);
    if (evidence.kind() == Kind.GET_FOUND) {
      kind =
          version.seenBy != null
              ? KeyViolationKind.VALUE_FROM_NOWHERE
              : KeyViolationKind.VERSION_FROM_NOWHERE;
    }
    String hint =
        putsRequiringPreviousVersion(facts.operations()).findAny().isPresent()
            ? "every Put with version %d was rejected or wrote a different value"
            : "no Put with version %d had been called";
    return new Suspicion(kind, hint.formatted(version.number - 1), null);
  }

  /** The Puts that would have created the version had they succeeded, even rejected ones. */
  private Stream<KeyOperation> putsRequiringPreviousVersion(List<KeyOperation> history) {
    return history.stream().filter(put -> put.isPut() && put.version() == version.number - 1);
  }

  /** The violation to report for a reply that implies a version that did not exist yet. */
  private static KeyViolationKind kindForPrematureReply(KeyOperation evidence) {
    return switch (evidence.kind()) {
      case GET_FOUND -> KeyViolationKind.READ_FROM_THE_FUTURE;
      case PUT_STORED -> KeyViolationKind.WRITES_OUT_OF_ORDER;
      // ErrVersion means that the key exists at another version. For a Put that expects version 1,
      // that must be 2 or higher; otherwise it may be just 1.
      case PUT_REJECTED ->
          evidence.version() == 1
              ? KeyViolationKind.SPURIOUS_ERR_VERSION
              : KeyViolationKind.ERR_VERSION_WITHOUT_KEY;
      default -> KeyViolationKind.SPURIOUS_ERR_MAYBE;
    };
  }
}
