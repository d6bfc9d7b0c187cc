package handout;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import labkit.FileTree;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Which JDK {@code build/jdk} chooses. The JDKs are folders without a JVM, and their releases later
 * than any that may be on this machine.
 */
class JdkChoiceTest {

  private static final String HOTSPOT = "JVM_VARIANT=\"Hotspot\"";
  private static final String OPENJ9 = "JVM_VARIANT=\"Openj9\"";

  @TempDir Path folder;

  @BeforeEach
  void aProjectForRelease900() throws IOException {
    FileTree.copy(Path.of("build/jdk"), folder.resolve("build/jdk"));
    Files.writeString(
        folder.resolve("pom.xml"), "<maven.compiler.release>900</maven.compiler.release>\n");
  }

  @Test
  void theReleaseOfThePomComesBeforeALaterOneOnThePath() throws IOException {
    onPath(jdk("elsewhere", 901, HOTSPOT));
    Path wanted = jdk("home/.jdks/wanted", 900, HOTSPOT);
    assertThat(chosen("")).isEqualTo(wanted);
  }

  @Test
  void theOneOnThePathComesBeforeOthersOfItsRelease() throws IOException {
    Path onPath = jdk("elsewhere", 900, HOTSPOT);
    onPath(onPath);
    jdk("home/.jdks/other", 900, HOTSPOT);
    assertThat(chosen("")).isEqualTo(onPath);
  }

  @Test
  void aLaterOneWillDoIfThereIsNoOther() throws IOException {
    Path onPath = jdk("elsewhere", 902, HOTSPOT);
    onPath(onPath);
    jdk("home/.jdks/later", 901, HOTSPOT);
    jdk("home/.jdks/old", 899, HOTSPOT);
    assertThat(chosen("")).isEqualTo(onPath);
  }

  @Test
  void javaHomeIsTheUsersChoice() throws IOException {
    jdk("home/.jdks/wanted", 900, HOTSPOT);
    Path later = jdk("elsewhere", 901, HOTSPOT);
    assertThat(chosen(later.toString())).isEqualTo(later);
  }

  @Test
  void aChangedJavaHomeIsNoticed() throws IOException {
    Path usual = jdk("home/.jdks/usual", 900, HOTSPOT);
    Path other = jdk("elsewhere", 901, HOTSPOT);
    assertThat(chosen("")).isEqualTo(usual);
    assertThat(chosen(other.toString())).isEqualTo(other);
    assertThat(chosen("")).isEqualTo(usual);
  }

  @Test
  void whatWasFoundIsRemembered() throws IOException {
    Path usual = jdk("home/.jdks/usual", 900, HOTSPOT);
    assertThat(chosen("")).isEqualTo(usual);
    onPath(jdk("installed-later", 900, HOTSPOT));
    assertThat(chosen("")).isEqualTo(usual);
  }

  @Test
  void aDeletedJdkIsForgotten() throws IOException {
    Path first = jdk("home/.jdks/first", 900, HOTSPOT);
    Path later = jdk("home/.jdks/later", 901, HOTSPOT);
    assertThat(chosen("")).isEqualTo(first);
    FileTree.delete(first);
    assertThat(chosen("")).isEqualTo(later);
  }

  @Test
  void aJdkWithoutHotspotIsPassedOver() throws IOException {
    Path openj9 = jdk("elsewhere", 900, OPENJ9);
    Path usual = jdk("home/.jdks/usual", 900, HOTSPOT);
    assertThat(look(openj9.toString()).err())
        .contains(
            "The JVM of %s is OpenJ9, and the kit needs HotSpot. Using %s instead.\n"
                .formatted(openj9, usual));
    assertThat(chosen(openj9.toString())).isEqualTo(usual);
  }

  @Test
  void aJdkWithoutHotspotIsNotEnough() throws IOException {
    Path openj9 = jdk("home/.jdks/semeru", 900, OPENJ9);
    assertThat(look("").err().strip())
        .isEqualTo(
            "The JVM of %s is OpenJ9, and the kit needs HotSpot. No JDK 900 or newer was found:"
                    .formatted(openj9)
                + " install one (say, from adoptium.net) or set JAVA_HOME to it");
  }

  // ---- steps

  private Path chosen(String javaHome) {
    List<String> printed = look(javaHome).out();
    assertThat(printed).hasSize(1);
    return Path.of(printed.getFirst());
  }

  private Repository.Printed look(String javaHome) {
    return Repository.type(
        folder,
        "HOME='%1$s/home' PATH='%1$s/bin':\"$PATH\" JAVA_HOME='%2$s' sh build/jdk"
            .formatted(folder, javaHome));
  }

  /** A folder that looks like a JDK. */
  private Path jdk(String name, int release, String more) throws IOException {
    Path jdk = folder.resolve(name);
    executable(jdk.resolve("bin/javac"), "");
    Files.writeString(
        jdk.resolve("release"), "JAVA_VERSION=\"%d.0.1\"%n%s%n".formatted(release, more));
    return jdk;
  }

  private void onPath(Path jdk) throws IOException {
    program("java", "echo '    java.home = %s' >&2%n".formatted(jdk));
  }

  private void program(String name, String script) throws IOException {
    executable(folder.resolve("bin").resolve(name), "#!/bin/sh\n" + script);
  }

  private static void executable(Path file, String text) throws IOException {
    Files.writeString(FileTree.withParents(file), text);
    assertThat(file.toFile().setExecutable(true)).isTrue();
  }
}
