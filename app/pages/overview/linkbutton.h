#pragma once

#include <QAbstractButton>

namespace mdash::console {

/// A button styled as a link, because it only navigates to another page.
class LinkButton final : public QAbstractButton
{
public:
    LinkButton(const QString &text, QWidget *parent);

    [[nodiscard]] QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;
};

} // namespace mdash::console
