#pragma once

#include <QLabel>

class QComboBox;

namespace mdash::console {

/// The label of @p field in a form. A long text wraps, so that it leaves room for the field.
[[nodiscard]] QLabel *fieldLabel(const QString &text, QWidget *field);

/// A label in the error colour, for why a form's input is invalid. With the foreground role PlaceholderText, it looks like a hint.
[[nodiscard]] QLabel *problemLabel(QWidget *parent);
/// The title of a group of fields, other than the first.
[[nodiscard]] QLabel *groupHeading(const QString &text, QWidget *parent);
/// An editable combo box with substring completion. Its text does not always match an item.
[[nodiscard]] QComboBox *searchableChoice(QWidget *parent);

} // namespace mdash::console
