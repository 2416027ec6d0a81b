package pages

import (
	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/internal/publish/card"
	"github.com/etcdscope/etcdscope/internal/publish/layout"
)

// GalleryPath is the page of example runs, which package bundle writes.
const GalleryPath = "gallery.html"

// Gallery describes that page.
func Gallery() layout.Page {
	return layout.Page{Path: GalleryPath, Section: GalleryPath, Title: msg.Mark("Example runs"),
		Description: msg.Mark("Example runs of etcd and Kubernetes that you can play in the simulator or embed."),
		Card:        card.Path(GalleryPath), Styles: []string{"guide.css"}}
}
