#pragma once

#include <QString>

namespace mdash {

/// What a node said in English, by the installed translators; what is not known stays as it is. Thread-safe.
/// docs/languages.md has the rules, which server/web/src/ui/sentences.ts follows too.
[[nodiscard]] QString translatedSentence(const QString &english);

} // namespace mdash
