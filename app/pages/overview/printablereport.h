#pragma once

#include "base/error.h"

#include <QImage>

class QAbstractItemModel;
class QWidget;

namespace mdash::console {

/// Texts, pictures and whole tables, one below the other, for paper. A value: it is filled on the GUI thread, and saved on any.
class PaperReport
{
public:
    explicit PaperReport(const QString &title);

    void addText(const QString &text);
    /// As it looks in the light colours.
    void addPicture(QWidget &widget);
    /// Nothing of a table without rows.
    void addTable(const QString &heading, const QAbstractItemModel &rows);
    /// On A4. Fails with a sentence that names @p path.
    [[nodiscard]] Result<void> savePdf(const QString &path) const;

private:
    QString m_title, m_html;
    QList<QImage> m_pictures;
};

} // namespace mdash::console
