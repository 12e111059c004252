#pragma once

#include "base/error.h"

#include <QImage>

class QAbstractItemModel;
class QWidget;

namespace mdash::console {

/// A printable sequence of texts, images and complete tables. This is a value type: fill it on the GUI thread and save it on any thread.
class PrintableReport
{
public:
    explicit PrintableReport(const QString &title);

    void addText(const QString &text);
    /// Renders @p widget in the light theme.
    void addImage(QWidget &widget);
    /// Skips the table if it has no rows.
    void addTable(const QString &heading, const QAbstractItemModel &rows);
    /// Saves in A4 format. The error message names @p path.
    [[nodiscard]] Result<void> savePdf(const QString &path) const;

private:
    QString m_title, m_html;
    QList<QImage> m_images;
};

} // namespace mdash::console
