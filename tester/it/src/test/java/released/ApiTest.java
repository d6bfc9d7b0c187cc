package released;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import architecture.ApiStatus;
import java.io.IOException;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.attribute.PermittedSubclassesAttribute;
import java.nio.file.Path;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The API for solutions and for lab authors breaks only where the changelog says so. */
@Tag("long")
class ApiTest {

  @Test
  void everyBreakSinceTheLastReleaseHasAStepInTheChangelog() throws IOException {
    assertThat(ApiBreaks.between(ApiJar.released(), ApiJar.current()))
        .filteredOn(line -> !Changelog.mentions(nameIn(line)))
        .isEmpty();
  }

  /** The member that a break is about, or else its top-level type. */
  private static String nameIn(String line) {
    String declaration = StringUtils.substringBefore(line, ":");
    return StringUtils.substringBefore(StringUtils.substringAfterLast(declaration, "."), "$");
  }

  @Test
  void reportsWhatWasRemoved() throws IOException {
    ApiJar smaller = ApiJar.released();
    remove(smaller, "labkit.cluster.Cluster", "crashAfterAnswers");
    remove(smaller, "raft.Persister", "readSnapshot");
    smaller.classes().remove("labkit.cluster.ServersFolder");

    assertThat(ApiBreaks.between(ApiJar.released(), smaller))
        .containsExactlyInAnyOrder(
            "labkit.cluster.Cluster.crashAfterAnswers: METHOD_REMOVED",
            "labkit.cluster.ServersFolder: CLASS_REMOVED",
            "raft.Persister.readSnapshot: METHOD_REMOVED");
  }

  @Test
  void reportsOnlyAdditionsThatRequireSomethingOfUsers() throws IOException {
    ApiJar smaller = ApiJar.released();
    remove(smaller, "labkit.cluster.Cluster", "crashAfterAnswers");
    remove(smaller, "labkit.cluster.LabTest", "limitSeconds");
    remove(smaller, "raft.RaftPeer", "persistBytes");
    remove(smaller, "kvraft.rpc.Err", "ErrMaybe");
    remove(smaller, "rsm.SubmitResult", "SubmitResult$Done");

    assertThat(ApiBreaks.between(smaller, ApiJar.released()))
        .containsExactlyInAnyOrder(
            "kvraft.rpc.Err: new case ErrMaybe",
            "raft.RaftPeer.persistBytes: METHOD_ADDED_TO_INTERFACE",
            "rsm.SubmitResult: new case SubmitResult$Done");
  }

  /** Removes a method, a field or a permitted subtype. */
  private static void remove(ApiJar api, String type, String name) {
    ClassTransform removal =
        (builder, element) -> {
          switch (element) {
            case MethodModel method when method.methodName().equalsString(name) -> {}
            case FieldModel field when field.fieldName().equalsString(name) -> {}
            case PermittedSubclassesAttribute permits ->
                builder.with(
                    PermittedSubclassesAttribute.of(
                        permits.permittedSubclasses().stream()
                            .filter(subtype -> !subtype.asSymbol().displayName().equals(name))
                            .toList()));
            default -> builder.with(element);
          }
        };
    api.classes().put(type, ApiJar.transform(requireNonNull(api.classes().get(type)), removal));
  }

  /** Instructors will copy these tests once they are released. */
  @Test
  void promisesEverythingThatTheCurrentLabTestsUse() {
    assertThat(ApiStatus.internalsUsedBy(Path.of("target/modules/labkit-labs/test-classes")))
        .as("internals that the labs' tests use; avoid them, or mark them as MAINTAINED")
        .isEmpty();
  }
}
