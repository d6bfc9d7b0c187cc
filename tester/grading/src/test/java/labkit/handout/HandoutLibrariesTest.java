package labkit.handout;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HandoutLibrariesTest {

  @ParameterizedTest
  @ValueSource(
      strings = {"/home/ada/.m2/repository", "/home/ada/jars", "/srv/repository/ada/cache"})
  void aGroupDoesNotRevealWhereMavenKeepsItsJars(Path repository) {
    Path jar = repository.resolve("com/google/code/gson/gson/2.13/gson-2.13.jar");

    assertThat(HandoutLibraries.group(jar)).isEqualTo("com.google.code.gson");
  }
}
