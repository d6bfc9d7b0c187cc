package labkit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DuplicateKeyTest {

  @Test
  void givesThePathAndLineOfTheRepeatedKey() {
    String json = "{\"parts\": [{}, {\r\n\"name\": 1,\r\n\"name\"\r\n:\r\n1}]}";

    assertThat(DuplicateKey.find(json)).contains(new DuplicateKey("parts[1].name", 3));
  }

  @Test
  void searchesPastCommentsAndUnquotedKeys() {
    assertThat(DuplicateKey.find("// a\n{a: 1, 'a': 2}")).contains(new DuplicateKey("a", 2));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "1", "{\"a\": {\"a\": 1}}", "[{\"a\": 1}, {\"a\": 1}]", "{\"a\": ]"})
  void findsNothingInDifferentObjectsOrBrokenJson(String json) {
    assertThat(DuplicateKey.find(json)).isEmpty();
  }
}
