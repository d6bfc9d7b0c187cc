package labkit.handout;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import labkit.Lab;
import labkit.ProjectLayout;
import org.junit.jupiter.api.Test;

class LabPagesTest {

  private final LabPages pages =
      new LabPages(List.of(lab("4")), List.of(lab("3"), lab("4"), lab("backup")));

  private static Lab lab(String part) {
    return new Lab(
        ProjectLayout.CURRENT, part, part, "p" + part + ".PTest", Set.of("p"), Set.of(), "");
  }

  @Test
  void omitsOnlyThePagesOfOtherLabs() {
    assertThat(List.of("lab1", "lab3", "lab4", "backup", "faq"))
        .filteredOn(name -> pages.isOmitted(Path.of("docs", name + ".md")))
        .containsExactly("lab1", "lab3", "backup");
  }

  @Test
  void turnsLinksToOtherLabsIntoText() {
    String kept = " [4A](lab4.md#part-a), [FAQ](faq.md), [$1](https://example.edu/docs/lab3.md)";
    assertThat(
            pages.adapt(
                Path.of("docs/rpc.md"), "[your\n$Raft](lab3.md#part-b), [lab3.md](lab3.md)" + kept))
        .isEqualTo("your\n$Raft, Lab 3" + kept);
  }

  @Test
  void dropsTheStudentsSectionsOnOtherLabs() {
    String kept = "### Lab 4\n\nsubmit\n\n## Lab 3 and beyond\n";
    String page = "# FAQ\n\n### Lab 3\n\nvotes\n\n" + kept;

    assertThat(pages.adapt(Path.of("docs/students/faq.md"), page)).isEqualTo("# FAQ\n\n" + kept);
    assertThat(pages.adapt(Path.of("docs/syllabus.md"), page)).isEqualTo(page);
  }

  @Test
  void dropsTableRowsAboutOtherLabs() {
    String table =
        """
        | lab | page |
        | 3 | [Raft](docs/lab3.md) |
        | 4 | [Service](docs/lab4.md), after [Raft](docs/lab3.md) |
        """;
    assertThat(pages.adapt(Path.of("README.md"), table))
        .isEqualTo("| lab | page |\n| 4 | [Service](docs/lab4.md), after Raft |\n");
  }
}
