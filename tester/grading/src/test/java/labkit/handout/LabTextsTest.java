package labkit.handout;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import labkit.Lab;
import labkit.ProjectLayout;
import org.junit.jupiter.api.Test;

class LabTextsTest {

  private static final Lab CUSTOM_LAB =
      new Lab(
          ProjectLayout.CURRENT,
          "backup",
          "backup",
          "backup.BackupTest",
          Set.of("backup"),
          Set.of(),
          "of a teacher");

  @Test
  void theRulesNameThePackagesOfAllLabs() throws IOException {
    String rules = Files.readString(Path.of("docs", "students", "submission-rules.md"));
    List<Lab> courseLabs =
        Lab.all(ProjectLayout.CURRENT).stream().filter(lab -> lab.part().matches("[1-6]")).toList();
    assertThat(LabTexts.replacePackageTable(rules, courseLabs)).isEqualTo(rules);

    List<Lab> all = new ArrayList<>(courseLabs);
    all.add(CUSTOM_LAB);
    assertThat(LabTexts.replacePackageTable(rules, all))
        .isEqualTo(rules.replace("`production` |\n", "`production` |\n| backup | `backup` |\n"));
  }
}
