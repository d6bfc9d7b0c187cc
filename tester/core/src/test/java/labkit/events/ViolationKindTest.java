package labkit.events;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What a kind declares agrees with its headline. */
class ViolationKindTest {

  /** A kind that forgets to declare an index, or declares the wrong value, fails here. */
  @ParameterizedTest
  @EnumSource
  void declaresTheIndexesAndServersThatItsHeadlineNames(ViolationKind kind) {
    String headline = kind.headline(1, 2, 3, 4, 5, 6);
    Subject subjects = kind.subjects(1, 2, 3, 4, 5, 6);

    assertThat(subjects.indexes()).isEqualTo(numbersAfter("(?:entry|[Ii]ndex) ", headline));
    assertThat(subjects.servers()).isEqualTo(numbersAfter("\\bS", headline));
  }

  /** Fails if a kind declares the wrong layer. */
  @ParameterizedTest
  @EnumSource
  void onlyShardingKindsMentionGroupsShardsOrControllers(ViolationKind kind) {
    assertThat(kind.isAboutSharding())
        .isEqualTo(kind.format().matches(".*\\b(group|shard|controller)s?\\b.*"));
  }

  private static List<Integer> numbersAfter(String regex, String text) {
    return Pattern.compile(regex + "(\\d)")
        .matcher(text)
        .results()
        .map(match -> Integer.valueOf(match.group(1)))
        .distinct()
        .toList();
  }
}
