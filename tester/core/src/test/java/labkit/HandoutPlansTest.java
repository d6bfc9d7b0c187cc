package labkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import labkit.files.FileTree;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** After Lab 5 has arrived, Lab 4's tests still get the deadline that Lab 4's plan gave them. */
class HandoutPlansTest {

  private final ProjectLayout handout;

  HandoutPlansTest(@TempDir Path folder) throws IOException {
    handout = new ProjectLayout(folder);
    Files.writeString(FileTree.withParents(HandoutPlans.newest(handout)), "{}");
    Files.writeString(
        FileTree.withParents(HandoutPlans.earlier(handout, "4")),
        "{\"changes\": {\"requirements\": {\"DEPOSED_SUBMIT\": \"3 s\"}}}");
  }

  private Lab lab(String number) {
    return new Lab(handout, "lab", number, "a.Test", Set.of(), Set.of(), "");
  }

  @Test
  void eachLabRunsByItsOwnPlan() {
    assertThat(Adaptations.ofEarlierPlans(handout, List.of(lab("5")))).isEmpty();
    for (List<Lab> labs : List.of(List.of(lab("4")), List.of(lab("4"), lab("5")))) {
      assertThat(Adaptations.ofEarlierPlans(handout, labs).map(Adaptations::changedRequirements))
          .contains(Map.of("DEPOSED_SUBMIT", "3 s"));
    }
  }

  @Test
  void aPartFollowsItsLabUnlessItHasAPlanOfItsOwn() throws IOException {
    Files.writeString(HandoutPlans.earlier(handout, "4A"), "{}");

    assertThat(HandoutPlans.of(handout, "4A", "4")).hasFileName("4A.json");
    assertThat(HandoutPlans.of(handout, "4B", "4")).hasFileName("4.json");
    assertThat(HandoutPlans.of(handout, "5A", "5")).hasFileName("plan.json");
  }
}
