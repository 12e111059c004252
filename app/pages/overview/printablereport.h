#pragma once

#include "models/jobs.h"

#include <QImage>

class QAbstractItemModel;
class QWidget;

namespace mdash::console {

/// A printable sequence of texts, images and complete tables.
class PrintableReport
{
public:
    explicit PrintableReport(const QString &title);

    void addText(const QString &text);
    /// Renders @p widget in the light theme.
    void addImage(QWidget &widget);
    /// Skips the table if it has no rows.
    void addTable(const QString &heading, const QAbstractItemModel &rows);
    /// Saves a PDF in A4 format on another thread.
    void saveAsJob(Jobs &jobs, const QString &title, const QString &path) const;

private:
    [[nodiscard]] Result<void> savePdf(const QString &path) const;

    QString m_title, m_html;
    QList<QImage> m_images;
};

} // namespace mdash::console
