#pragma once

#include "languages/language.h"

namespace mdash::console {

/// While it lives, the application's texts and Qt's own are in one language.
class SpokenLanguage
{
public:
    /// @p asked, else what was kept, else the desktop's.
    explicit SpokenLanguage(const QString &asked);

private:
    Language m_language;
    QTranslator m_qtTexts;
};

} // namespace mdash::console
