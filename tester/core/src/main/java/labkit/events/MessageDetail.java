package labkit.events;

/** How much the text log shows of messages that are not the paper's RPCs. */
public enum MessageDetail {
  SHORT(OneLine.DEFAULT_LENGTH),
  WHOLE(1_000_000);

  private final int maxLength;

  MessageDetail(int maxLength) {
    this.maxLength = maxLength;
  }

  public int maxLength() {
    return maxLength;
  }
}
