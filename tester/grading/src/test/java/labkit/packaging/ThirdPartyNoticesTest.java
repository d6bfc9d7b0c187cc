package labkit.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ThirdPartyNoticesTest {

  @TempDir private Path folder;

  private Path jar(String name, String entry, String text) throws IOException {
    Path jar = folder.resolve(name);
    Archive.write(jar, Map.of(entry, text.getBytes(StandardCharsets.UTF_8)));
    return jar;
  }

  @Test
  void printsASharedTextOnceAndSuppliesAMissingLicense() throws IOException {
    List<Path> jars =
        List.of(
            jar("gson-2.1.jar", "META-INF/NOTICE", "Some notice"),
            jar("commons-lang3-3.4.jar", "META-INF/NOTICE.txt", "Some  notice\r\n"));

    assertThat(ThirdPartyNotices.write(jars, folder)).isEmpty();

    assertThat(folder.resolve(ThirdPartyNotices.NAME))
        .content()
        .contains("| `gson-2.1.jar` | 2.1 | Apache-2.0 | https://github.com/google/gson |")
        .contains("| `commons-lang3-3.4.jar` | 3.4 |")
        .containsOnlyOnce("Some ")
        .containsOnlyOnce("END OF TERMS AND CONDITIONS");
  }

  @Test
  void includesTheLicenseOfCodeThatALibraryBundles() throws IOException {
    Path jar = jar("jackson-core-3.1.jar", "META-INF/Parser-LICENSE", "Bundled terms");

    assertThat(ThirdPartyNotices.write(List.of(jar), folder)).isEmpty();
    assertThat(folder.resolve(ThirdPartyNotices.NAME)).content().contains("Bundled terms");
  }

  @Test
  void reportsAJarThatHasNoEntry() throws IOException {
    List<Path> jars =
        List.of(
            jar("other-1.0.jar", "META-INF/LICENSE", "Its own terms"),
            jar("junit-jupiter-5.0.jar", "A.class", ""));

    assertThat(ThirdPartyNotices.write(jars, folder)).containsExactly("other-1.0.jar");

    assertThat(folder.resolve(ThirdPartyNotices.NAME))
        .content()
        .contains("Its own terms", "Eclipse Public License");
  }
}
