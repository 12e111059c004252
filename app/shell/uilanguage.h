#pragma once

#include "languages/language.h"

#include <QLocale>

namespace mdash::console {

/// While it lives, the application's texts and Qt's own are in one language, and numbers and dates follow it.
class SpokenLanguage
{
public:
    /// @p asked, else what was kept, else the desktop's.
    explicit SpokenLanguage(const QString &asked);
    ~SpokenLanguage() { QLocale::setDefault(m_localeBefore); }

private:
    Language m_language;
    QTranslator m_qtTexts;
    QLocale m_localeBefore;
};

} // namespace mdash::console
