// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.backup;

import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A stream whose bytes come in pieces. Each piece is overwritten when it was read. */
public abstract class PieceStream extends InputStream {
  private byte[] piece = {};
  private int at;

  /** The next piece, which becomes this stream's own and may be empty; null at the end. */
  protected abstract byte @Nullable [] next() throws IOException;

  @Override
  public int read() throws IOException {
    return fill() ? piece[at++] & 0xff : -1;
  }

  @Override
  public int read(byte[] target, int offset, int length) throws IOException {
    if (length == 0) {
      return 0;
    }
    if (!fill()) {
      return -1;
    }
    int count = Math.min(length, piece.length - at);
    System.arraycopy(piece, at, target, offset, count);
    at += count;
    return count;
  }

  /** Whether there is more to read. */
  private boolean fill() throws IOException {
    while (at == piece.length) {
      byte[] next = next();
      if (next == null) {
        return false;
      }
      Arrays.fill(piece, (byte) 0);
      piece = next;
      at = 0;
    }
    return true;
  }

  @Override
  public void close() throws IOException {
    Arrays.fill(piece, (byte) 0);
  }
}
