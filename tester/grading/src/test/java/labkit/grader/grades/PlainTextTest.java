package labkit.grader.grades;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PlainTextTest {

  @Test
  void keepsTheJoinersThatNamesAreSpelledWith() {
    String persian = "نور\u200Cعلی";
    String sinhala = "ශ්\u200Dරී";

    assertThat(PlainText.sanitizeLine(persian + " " + sinhala, 100))
        .isEqualTo(persian + " " + sinhala);
  }

  @Test
  void dropsInvisibleMarksButShowsAnOverride() {
    assertThat(PlainText.sanitize("\u200FDa\u00ADna\u202C\u202E", 100)).isEqualTo("Dana\uFFFD");
  }

  @Test
  void removesBothKindsOfTerminalEscape() {
    String escape = Character.toString(0x1B);
    String eightBitEscape = Character.toString(0x9B);

    assertThat(PlainText.sanitize("a" + escape + "[2J" + eightBitEscape + "2J\tb", 100))
        .doesNotContain(escape, eightBitEscape)
        .startsWith("a")
        .endsWith("\tb");
  }
}
