#pragma once

#include "api/views/viewstream.h"

#include <QAbstractScrollArea>

namespace mdash::console {

/// The body of a panel, painted by shared/drawing. Tables and logs scroll by rows.
class PanelDrawing final : public QAbstractScrollArea
{
    Q_OBJECT

public:
    PanelDrawing(PanelView view, std::vector<view::Annotation> annotations, QWidget *parent);

protected:
    void paintEvent(QPaintEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    PanelView m_view;
    std::vector<view::Annotation> m_annotations;
};

} // namespace mdash::console
