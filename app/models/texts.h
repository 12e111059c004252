#pragma once

#include <QString>

#include <optional>

namespace mdash::console {

/// Functions that format values in the UI language. `–` is used for unknown values.

/// `0.4 s`, `13 min`, `21 d 4 h`.
[[nodiscard]] QString durationText(qint64 ms);
/// Formats local time as `12:04:31`, adding the date unless it is today.
[[nodiscard]] QString timeText(qint64 epochMs);
/// `2026-01-05`, in every language, as in the server's messages and in date fields.
[[nodiscard]] QString dateText(qint64 epochMs);
/// Always with the date, the milliseconds and the time zone.
[[nodiscard]] QString exactTimeText(qint64 epochMs);
/// Whether @p text ends like a result of timeText().
[[nodiscard]] bool isTimeText(const QString &text);
[[nodiscard]] QString numberText(std::optional<double> value, int decimals = 0);
/// Always includes the sign: `+2`, `−1`.
[[nodiscard]] QString signedText(qint64 value);
/// Escapes @p text for a tooltip, which would otherwise auto-detect markup.
[[nodiscard]] QString plainTip(const QString &text);
/// Escapes `&` in @p text, which menus, tabs and buttons would treat as a mnemonic.
[[nodiscard]] QString plainCaption(QString text);

} // namespace mdash::console
