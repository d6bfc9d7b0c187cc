package labkit.solution;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.classfile.ClassModel;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import labkit.ProjectLayout;
import labkit.UsageException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AllowListTest {

  private final SolutionClasses classes = new SolutionClasses(List.of());

  @Test
  void everyListedClassAndMemberExists() throws IOException {
    AllowList allowList = AllowList.read(ProjectLayout.CURRENT);
    assertThat(allowList.classes.keySet())
        .hasSizeGreaterThan(200)
        .allSatisfy(name -> {
          Optional<ClassModel> model = classes.find(name.replace('.', '/'));
          assertThat(model).as(name).isPresent();
          assertThat(members(model.orElseThrow()))
              .as(name)
              .containsAll(
                  requireNonNull(allowList.classes.get(name)).names().stream()
                      .map(member -> member.replaceFirst("\\(.*", ""))
                      .toList());
        });
  }

  private static List<String> members(ClassModel model) {
    return Stream.concat(
            model.fields().stream().map(field -> field.fieldName().stringValue()),
            model.methods().stream()
                .map(method -> AllowList.displayName(method.methodName().stringValue())))
        .toList();
  }

  @Test
  void parsesAllFourEntryForms() {
    AllowList allowList =
        AllowList.parse(
            List.of(
                "# words", "a.b.*", "a.C # all", "a.D except f", "a.E only f() new", "a.F only"));
    assertThat(allowList.allows("a.b.X")).isTrue();
    assertThat(allowList.allows("a.b.c.X")).isFalse();
    assertThat(allowList.allows("a.X")).isFalse();
    assertThat(allowList.allows("a.C", new MemberReference("a/C", "f", "()V"))).isTrue();
    assertThat(allowList.allows("a.D", new MemberReference("a/D", "f", "()V"))).isFalse();
    assertThat(allowList.allows("a.D", new MemberReference("a/D", "g", "()V"))).isTrue();
    assertThat(allowList.allows("a.E", new MemberReference("a/E", "f", "()V"))).isTrue();
    assertThat(allowList.allows("a.E", new MemberReference("a/E", "f", "(I)V"))).isFalse();
    assertThat(allowList.allows("a.E", new MemberReference("a/E", "<init>", "(I)V"))).isTrue();
    assertThat(allowList.allows("a.F")).isTrue();
    assertThat(allowList.allows("a.F", new MemberReference("a/F", "f", "I"))).isFalse();
  }

  @Test
  void acceptsDuplicateEntriesOnlyIfTheyAgree() {
    assertThat(AllowList.parse(List.of("a.B", "a.C only f g", "a.B", "a.C only g f")).allows("a.C"))
        .isTrue();
    assertThatThrownBy(() -> AllowList.parse(List.of("a.B", "a.B only f")))
        .isInstanceOf(UsageException.class)
        .hasMessageEndingWith(" a.B");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a.* only f", "a.B without f"})
  void rejectsMalformedLine(String line) {
    assertThatThrownBy(() -> AllowList.parse(List.of(line)))
        .isInstanceOf(UsageException.class)
        .hasMessageEndingWith(": " + line);
  }
}
