package labkit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class JsonValuesTest {

  @Test
  void doesNotTakeAFieldsNameForAResult() {
    assertThat(JsonValues.of("{\"OK\":false,\"all\":[{\"err\":\"ErrNoKey\"},null,3]}"))
        .containsExactly("false", "ErrNoKey", "3");
    assertThat(JsonValues.of("{\"err\":\"OK\",")).isEmpty();
  }
}
